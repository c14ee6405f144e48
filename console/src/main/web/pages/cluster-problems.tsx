import { Notice } from "../components/states";
import type { Schema } from "../lib/api";

type Problem = Schema["ClusterProblem"];

/** The server's list of problems, which older nodes do not send. */
export function Problems({ problems }: { problems: Problem[] | null | undefined }) {
  if (!problems) {
    return (
      <Notice tone="warning" title="Problems are unknown">
        The responding node runs 0.3.0 or earlier, and reports no list of problems.
      </Notice>
    );
  }
  const open = problems.filter((problem) => !problem.accepted);
  const accepted = problems.filter((problem) => problem.accepted);
  return (
    <>
      {open.length === 0 && <Notice tone="good" title="No problems need attention" />}
      {open.map((problem) => (
        <ProblemNotice key={problem.code} {...problem} />
      ))}
      {accepted.length > 0 && (
        <details>
          <summary>Accepted: {accepted.map((problem) => problem.code).join(", ")}</summary>
          {accepted.map((problem) => (
            <ProblemNotice key={problem.code} {...problem} />
          ))}
        </details>
      )}
    </>
  );
}

function ProblemNotice({ code, severity, consequence, details, remedy, command, accepted }: Problem) {
  const tone = severity === "outage" || severity === "critical" ? "bad" : "warning";
  return (
    <Notice tone={accepted ? "info" : tone} title={consequence}>
      <code>{code}</code> ({severity})
      <br />
      {details.map((detail) => (
        <span key={detail}>
          {detail}
          <br />
        </span>
      ))}
      {remedy} Next: <code>{command}</code>
    </Notice>
  );
}
