// Shortens the reason that a machine gives for a failure. The error of a hook is at the end of its output.

const LAST_LINES = 4;

/**
 * @param {string} reason
 * @returns {string[][]} the lines of each run of the hook, which runs again after switching back
 */
function runsOf(reason) {
  return reason.split(/\n(?=after switching back)/, 2).map((run) => run.split('\n').filter((line) => line.trim()));
}

/**
 * @param {string} reason
 * @returns {string} the first line and the last lines of each run, whole
 */
export function excerpt(reason) {
  return runsOf(reason)
    .flatMap((lines) => (lines.length > LAST_LINES + 2 ? [lines[0], '…', ...lines.slice(-LAST_LINES)] : lines))
    .join('\n');
}

/**
 * @param {string} reason
 * @returns {string} the line that most likely names the error
 */
export function lastLine(reason) {
  return runsOf(reason)[0]?.at(-1)?.trim() ?? '';
}
