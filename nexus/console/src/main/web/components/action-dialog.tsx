import type { ComponentChildren } from "preact";
import { useAction } from "../lib/load";
import type { Params } from "../lib/route";
import { Form } from "./forms";
import { Dialog } from "./layout";
import { Failure } from "./states";

/** A form in a dialog. It closes when `run` succeeds, and keeps its input when `run` fails. */
export function ActionDialog(props: {
  title: string;
  submit: string;
  danger?: boolean;
  run(values: Params): Promise<void>;
  onClose(): void;
  children?: ComponentChildren;
}) {
  const action = useAction();
  return (
    <Dialog title={props.title} onClose={props.onClose}>
      <Form class="stack" onSubmit={(values) => action.run(() => props.run(values).then(props.onClose))}>
        {props.children}
        <Failure error={action.error} />
        <div class="row">
          <button type="button" onClick={props.onClose}>
            Cancel
          </button>
          <button type="submit" class={props.danger ? "danger" : "primary"} aria-disabled={action.busy}>
            {props.submit}
          </button>
        </div>
      </Form>
    </Dialog>
  );
}
