// Compares two sequences by their longest common subsequence.

/** @typedef {{change: 'same' | 'removed' | 'added', items: string[]}} Hunk */

/** Bounds time and memory. Beyond it, the differing part is reported as replaced. */
const CELLS_MAX = 2_000_000;

/** @type {(before: string[], after: string[]) => Generator<[Hunk['change'], string]>} */
function* edits(before, after) {
  let [from, to] = [0, 0];
  if (before.length * after.length <= CELLS_MAX) {
    const common = Array.from(
      { length: before.length + 1 },
      () => new Uint16Array(after.length + 1),
    );
    for (let row = before.length - 1; row >= 0; row -= 1) {
      for (let column = after.length - 1; column >= 0; column -= 1) {
        common[row][column] =
          before[row] === after[column]
            ? common[row + 1][column + 1] + 1
            : Math.max(common[row + 1][column], common[row][column + 1]);
      }
    }
    while (from < before.length && to < after.length) {
      if (before[from] === after[to]) {
        yield ['same', before[from++]];
        to += 1;
      } else if (common[from + 1][to] >= common[from][to + 1]) yield ['removed', before[from++]];
      else yield ['added', after[to++]];
    }
  }
  for (const item of before.slice(from)) yield ['removed', item];
  for (const item of after.slice(to)) yield ['added', item];
}

/** @type {(before: string[], after: string[]) => Hunk[]} */
export function diff(before, after) {
  const shorter = Math.min(before.length, after.length);
  let [head, tail] = [0, 0];
  while (head < shorter && before[head] === after[head]) head += 1;
  while (head + tail < shorter && before.at(-1 - tail) === after.at(-1 - tail)) tail += 1;
  const [old, fresh] = [before, after].map((all) => all.slice(head, all.length - tail));
  /** @type {Hunk[]} */
  const hunks = [{ change: 'same', items: before.slice(0, head) }];
  for (const [change, item] of edits(old, fresh)) {
    if (hunks.at(-1)?.change !== change) hunks.push({ change, items: [] });
    hunks.at(-1)?.items.push(item);
  }
  hunks.push({ change: 'same', items: before.slice(before.length - tail) });
  return hunks.filter(({ items }) => items.length);
}

/**
 * Compares lines, then the words of replaced lines.
 * @type {(before: string, after: string) => Hunk[]}
 */
export function textDiff(before, after) {
  const [old, fresh] = [before, after].map((text) => text.match(/[^\n]*\n|[^\n]+/g) ?? []);
  /** @param {Hunk} hunk */
  const words = ({ items }) => items.join('').match(/\s+|\S+/g) ?? [];
  return diff(old, fresh).flatMap((hunk, index, all) => {
    if (hunk.change === 'added' && all[index - 1]?.change === 'removed') return [];
    const isReplaced = hunk.change === 'removed' && all[index + 1]?.change === 'added';
    return isReplaced ? diff(words(hunk), words(all[index + 1])) : hunk;
  });
}
