import type { ComponentChildren } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { useAction, type Work } from "../lib/action";
import { forgetUnconfirmedWrite } from "../lib/http";
import { type Params, refresh } from "../lib/route";
import { number } from "../lib/text";
import { RUNNING, UNSAVED, useLeaveGuard } from "../lib/unsaved";
import { Form } from "./forms";
import { Dialog } from "./layout";
import { ActionFailure } from "./states";

interface Props {
  /** Without it, the form can only be closed. */
  submit?: string | false;
  danger?: boolean;
  /** For as long as `run` cannot succeed. The children give the reason. */
  disabled?: boolean;
  /** For a form that shows its own result. */
  staysOpen?: boolean;
  /** For a form that changes nothing, and so can be closed at any time. */
  readOnly?: boolean;
  /** The label of a button that aborts the signal of `run`. `Work.each` gets one anyway. */
  stop?: string;
  /** For input that fires no input event. */
  isEdited?: boolean;
  run?(values: Params, work: Work): Promise<unknown>;
  onClose(): void;
  children?: ComponentChildren;
}

/**
 * A form that closes when `run` succeeds, and keeps its input when `run` fails. A request cannot be recalled, so
 * nothing closes the form while one is under way.
 */
function useActionForm(props: Props) {
  const { submit, readOnly, staysOpen = readOnly } = props;
  const action = useAction();
  const { busy, progress } = action;
  const guard = useLeaveGuard();
  const hasFailed = useRef(false);
  const closeButton = useRef<HTMLButtonElement>(null);
  const isLocked = busy && !readOnly;
  const onInput = () => {
    if (!readOnly && submit) guard.current ||= UNSAVED;
  };
  // biome-ignore lint/correctness/useExhaustiveDependencies: a saved form must not become unsaved by rendering again
  useLayoutEffect(() => void (props.isEdited && onInput()), [props.isEdited]);
  useLayoutEffect(() => forgetUnconfirmedWrite, []);
  // The button that had the focus can be gone afterwards.
  useLayoutEffect(() => {
    if (!busy && staysOpen && document.activeElement === document.body) closeButton.current?.focus();
  }, [busy, staysOpen]);

  const close = () => {
    // The change may have been made in part, or refused because the page is out of date.
    if (hasFailed.current) refresh();
    guard.current = "";
    props.onClose();
  };
  const run = async (values: Params, work: Work) => {
    const before = guard.current;
    if (!readOnly) guard.current = RUNNING;
    try {
      await props.run?.(values, work);
    } catch (error) {
      guard.current = before;
      hasFailed.current = !readOnly;
      throw error;
    }
    guard.current = "";
    if (!staysOpen) props.onClose();
  };
  const isBatch = progress && progress.total > 1;
  const stop = props.stop ?? (isBatch && "Stop");
  const form = (
    <Form
      class="stack"
      onInput={onInput}
      onSubmit={(values) => submit && !props.disabled && action.run((work) => run(values, work))}
    >
      <fieldset class="stack" disabled={isLocked}>
        {props.children}
      </fieldset>
      <ActionFailure error={action.error} />
      <div class="row form-actions">
        <button type="button" ref={closeButton} disabled={isLocked} onClick={close}>
          {submit && !readOnly && !(staysOpen && progress) ? "Cancel" : "Close"}
        </button>
        {submit && (
          <button type="submit" class={props.danger ? "danger" : "primary"} aria-disabled={busy || props.disabled}>
            {submit}
          </button>
        )}
        {busy && stop && (
          <button type="button" aria-disabled={action.isStopping} onClick={action.stop}>
            {stop}
          </button>
        )}
        {busy && <progress aria-label="Progress" {...(isBatch && { max: progress.total, value: progress.done })} />}
        <span role="status" class="muted">
          {busy && (action.isStopping ? "Stopping… " : "Working… ")}
          {isBatch && `${number(progress.done)} of ${number(progress.total)} done`}
        </span>
      </div>
    </Form>
  );
  const onEscape = () => !isLocked && (!guard.current || confirm(guard.current)) && close();
  return { form, onEscape };
}

/** The form of a dialog, as part of a page. */
export function ActionForm(props: Props) {
  return useActionForm(props).form;
}

export function ActionDialog(props: Props & { title: string }) {
  const { form, onEscape } = useActionForm(props);
  return (
    <Dialog title={props.title} onEscape={onEscape}>
      {form}
    </Dialog>
  );
}
