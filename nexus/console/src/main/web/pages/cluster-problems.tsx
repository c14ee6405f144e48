import { CheckFailure, Notice } from "../components/states";
import { api, type Schema } from "../lib/api";
import { useLoad } from "../lib/load";
import { href } from "../lib/route";
import { count } from "../lib/text";

const SUMMARY_REFRESH_MILLIS = 15_000;

type Problem = Schema["ClusterProblem"];

export function Problems({ problems }: { problems: Problem[] }) {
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

/** For an operator's start page; empty if no problem needs attention. */
export function ProblemSummary() {
  const load = useLoad("cluster", (signal) => api.cluster({ signal }), SUMMARY_REFRESH_MILLIS);
  if (!load.data) return <CheckFailure title="The cluster could not be checked for problems" load={load} />;
  const open = load.data.problems?.filter((problem) => !problem.accepted);
  if (!open) return null;
  return open.length === 0 ? null : (
    <Notice
      tone={open.some((problem) => isUrgent(problem.severity)) ? "bad" : "warning"}
      title={`The cluster has ${count(open.length, "problem")}`}
    >
      {open.map((problem) => problem.code).join(", ")}. <a href={href("cluster")}>Show details</a>
    </Notice>
  );
}

function isUrgent(severity: Problem["severity"]): boolean {
  return severity === "outage" || severity === "critical";
}

function ProblemNotice({ code, severity, consequence, details, remedy, command, accepted }: Problem) {
  const tone = isUrgent(severity) ? "bad" : "warning";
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
