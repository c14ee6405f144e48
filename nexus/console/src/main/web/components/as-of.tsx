import { href, type Route } from "../lib/route";
import { isPosition } from "../lib/time";
import { Filters, Input } from "./forms";
import { Notice } from "./states";

export function AsOfPicker({ route }: { route: Route }) {
  return (
    <div class="as-of">
      {" "}
      <Filters route={route} submit="View">
        <Input label="As of (UTC)" name="asOf" type="datetime-local" step={1} />
      </Filters>
    </div>
  );
}

export function AsOfBanner({ route: { page, params } }: { route: Route }) {
  const { asOf } = params;
  return asOf ? (
    <Notice tone="info">
      You are viewing the store as of{" "}
      <strong>{isPosition(asOf) ? `log position ${asOf}` : `${asOf.replace("T", " ")} UTC`}</strong>, read-only.{" "}
      <a href={href(page, { ...params, asOf: "" })}>Return to the present</a>
    </Notice>
  ) : null;
}
