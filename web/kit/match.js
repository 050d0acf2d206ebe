// The rule by which a search matches names, for the lists that a page filters itself.
//
// It is the rule of the tracker's SearchTerms. Both are tested with docs/internals/search-vectors.txt.

const MAX_COMPOUND_WORDS = 4;
const GLOB = /(?:^|\s)\*\.([a-z\d][\w.+~-]{0,31})(?!\S)/i;

/** The scripts without spaces between words. */
const UNSPACED = /[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}\p{sc=Thai}\p{sc=Lao}\p{sc=Khmer}\p{sc=Myanmar}ー]/u;
const WORD = new RegExp(
  [`(?=${UNSPACED.source})`, `(?!${UNSPACED.source})`].map((script) => String.raw`(?:${script}[\p{L}\p{N}]\p{M}*)+`).join('|'),
  'gu',
);

/** A change of case, or between letters and digits. */
const PART = /(?<=[\p{L}\p{M}])(?=\p{Nd})|(?<=\p{Nd})(?=\p{L})|(?<=[\p{Ll}\p{M}])(?=\p{Lu})|(?<=\p{Lu})(?=\p{Lu}\p{Ll})/gu;
const HASH = /^(?=.*\d)[\da-f]{12,}$/i;

/** A dash, an underscore, an apostrophe, a dot that does not start the extension, or a space before a number. */
const JOINER = /^(?:[\p{Pd}_'’]|\.(?!\p{L}[a-z\d]*$)| (?=\d))/u;

/** What people leave out when they type, such as accents. */
const OPTIONAL = /(?![\u3099\u309A])(?=\p{M})[\p{sc=Inherited}\p{sc=Hebrew}\p{sc=Arabic}]|\u00AD|\u0640|\u200D/gu;

/** @type {Record<string, string>} the variants that Unicode does not decompose */
const PLAIN_FORMS = { æ: 'ae', œ: 'oe', þ: 'th', đ: 'd', ð: 'd', ħ: 'h', ł: 'l', ø: 'o', ς: 'σ', ى: 'ي', ی: 'ي', ک: 'ك' };

/**
 * Reads a typed search as the tracker's parameters. The first word like `*.pdf` is the extension.
 *
 * @param {string} text
 * @returns {{q: string, extension: string}} each empty if it is not given; `q` also if it has no letter or digit
 */
export function parseSearch(text) {
  const glob = GLOB.exec(text);
  const rest = glob ? text.replace(glob[0], '').trim() : text;
  return { q: fold(rest).match(WORD) ? rest : '', extension: glob?.[1] ?? '' };
}

/**
 * Whether a typed text asks for anything. The `*.` on the way to `*.pdf` does not.
 *
 * @param {string} text
 */
export function isSearch(text) {
  const { q, extension } = parseSearch(text);
  return q !== '' || extension !== '';
}

/**
 * Returns a test for the names or paths of one thing. Each word of the query must begin a word in one of them.
 *
 * @param {string} query
 * @returns {(...paths: string[]) => boolean}
 */
export function matcher(query) {
  const { q, extension } = parseSearch(query);
  const words = fold(q).match(WORD) ?? [];
  const ending = `.${extension.toLowerCase()}`;
  return (...paths) => {
    if (extension && !paths.some((path) => path.toLowerCase().endsWith(ending))) return false;
    if (words.length === 0) return true;
    const joined = paths.join('/');
    const folded = fold(joined);
    // Finding the terms is slow, and this rules out most names.
    const letters = folded.replace(/[\p{Pd}_'’. ]/gu, '');
    if (!words.every((word) => letters.includes(word))) return false;
    const terms = joined.split('/').flatMap(termsOf);
    return words.every((word) => (UNSPACED.test(word) ? folded.includes(word) : terms.some((term) => term.startsWith(word))));
  };
}

/**
 * Returns each word with the next few that are joined to it, and the rest of each word from each of its parts.
 *
 * @param {string} name
 */
function termsOf(name) {
  const folded = fold(name);
  const words = [...folded.matchAll(WORD)];
  const compounds = words.map((first, at) => {
    let [compound] = first;
    let end = first.index + compound.length;
    for (const next of words.slice(at + 1, at + MAX_COMPOUND_WORDS)) {
      if (next.index !== end + 1 || !JOINER.test(folded.slice(end))) break;
      compound += next[0];
      end = next.index + next[0].length;
    }
    return compound;
  });
  const parts = (name.normalize('NFKC').match(WORD) ?? [])
    .filter((word) => !HASH.test(word))
    .flatMap((word) => [...word.matchAll(PART)].map(({ index }) => fold(word.slice(index))));
  return [...compounds, ...parts];
}

/** @param {string} text */
function fold(text) {
  if (!/\P{ASCII}/u.test(text)) return text.toLowerCase();
  // The round trip through upper case expands ß to ss, and maps the dotless ı to i.
  const caseless = text.normalize('NFKD').replace(OPTIONAL, '').toLowerCase().toUpperCase().toLowerCase();
  return caseless.replace(/\P{ASCII}/gu, plainForm).normalize();
}

/** @param {string} character */
function plainForm(character) {
  const point = Number(character.codePointAt(0));
  if (character >= 'ァ' && character <= 'ヶ') return String.fromCodePoint(point - 'ァ'.charCodeAt(0) + 'ぁ'.charCodeAt(0));
  // Each script's digits ascend from its zero.
  let digits = 0;
  while (/\p{Nd}/u.test(String.fromCodePoint(point - digits))) digits++;
  return digits > 0 ? String((digits - 1) % 10) : (PLAIN_FORMS[character] ?? character);
}
