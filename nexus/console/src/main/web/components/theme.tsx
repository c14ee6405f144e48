import { Select } from "./forms";

const THEME = "spike.theme";

export function applyTheme(): void {
  document.documentElement.dataset.theme = localStorage.getItem(THEME) ?? "";
}

export function ThemePicker() {
  return (
    <Select
      label="Theme"
      options={{ "": "System", light: "Light", dark: "Dark" }}
      value={localStorage.getItem(THEME) ?? ""}
      onChange={(event) => {
        localStorage.setItem(THEME, event.currentTarget.value);
        applyTheme();
      }}
    />
  );
}
