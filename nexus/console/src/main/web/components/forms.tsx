import type { ComponentChildren, JSX } from "preact";
import { useId, useLayoutEffect, useRef } from "preact/hooks";
import { navigate, type Params, type Route } from "../lib/route";

export function Input({ label, wide, ...input }: JSX.InputHTMLAttributes & { label: string; wide?: boolean }) {
  const id = useId();
  return (
    <div class={wide ? "field wide" : "field"}>
      <label for={id}>{label}</label>
      <input id={id} autocomplete="off" spellcheck={false} {...input} />
    </div>
  );
}

export function TextArea({ label, ...area }: JSX.TextareaHTMLAttributes & { label: string }) {
  const id = useId();
  return (
    <div class="field wide">
      <label for={id}>{label}</label>
      <textarea id={id} class="mono" rows={1} autocomplete="off" spellcheck={false} {...area} />
    </div>
  );
}

/** `options` maps values to labels. */
export function Select(props: JSX.SelectHTMLAttributes & { label: string; options: Record<string, string> }) {
  const { label, options, ...select } = props;
  const id = useId();
  return (
    <div class="field">
      <label for={id}>{label}</label>
      <select id={id} {...select}>
        {Object.entries(options).map(([value, text]) => (
          <option key={value} value={value}>
            {text}
          </option>
        ))}
      </select>
    </div>
  );
}

export function Checkbox({ label, ...input }: JSX.InputHTMLAttributes & { label: string }) {
  return (
    <label class="check">
      <input type="checkbox" {...input} />
      {label}
    </label>
  );
}

/** Keeps its form from being submitted until one of `options` is chosen. They map values to labels. */
export function Choice(props: { legend: string; name: string; options: Record<string, string>; initial?: string }) {
  return (
    <fieldset>
      <legend>{props.legend}</legend>
      {Object.entries(props.options).map(([value, label]) => (
        <label key={value} class="check">
          <input type="radio" name={props.name} value={value} defaultChecked={value === props.initial} required />
          {label}
        </label>
      ))}
    </fieldset>
  );
}

export function Form(props: {
  class: string;
  onSubmit(values: Params): void;
  onInput?(): void;
  children: ComponentChildren;
}) {
  return (
    <form
      class={props.class}
      onInput={props.onInput}
      onSubmit={(event) => {
        event.preventDefault();
        props.onSubmit(Object.fromEntries(fields(event.currentTarget).map((field) => [field.name, fieldValue(field)])));
      }}
    >
      {props.children}
    </form>
  );
}

type Field = HTMLInputElement | HTMLSelectElement | HTMLTextAreaElement;

function fields(parent: Element): Field[] {
  return [
    ...parent.querySelectorAll<Field>("input[name]:not([type=radio]:not(:checked)), select[name], textarea[name]"),
  ];
}

function fieldValue(field: Field): string {
  return field instanceof HTMLInputElement && field.type === "checkbox" && !field.checked ? "" : field.value;
}

/** A form whose fields are the URL's parameters of the same names. Other parameters are kept. */
export function Filters(props: { route: Route; submit: string; children: ComponentChildren }) {
  const { page, params } = props.route;
  const container = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    for (const field of container.current ? fields(container.current) : []) {
      const value = params[field.name] ?? "";
      if (field instanceof HTMLInputElement && field.type === "checkbox") field.checked = value !== "";
      else field.value = value;
    }
  }, [params]);
  return (
    <div ref={container}>
      <Form class="filters" onSubmit={(values) => navigate(page, { ...params, ...values })}>
        {props.children}
        <button type="submit">{props.submit}</button>
      </Form>
    </div>
  );
}
