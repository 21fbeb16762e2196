// What the text of a cell looks like, and what a column's title means. An `other` column has no
// effect on the chain. A `suspect` column looks like a schedule or another asset, so ignoring it
// could pay the wrong thing. An `unclear` column may hold the amounts.

const NAMES = {
  address:
    /^((account|recipient|receiver|wallet)( address)?|addr(ess)?|to|adresse|empfänger|destinataire|bénéficiaire)$/,
  amount: /^(amount|value|balance|tokens|allocation|token amount|betrag|montant)$/,
  asset:
    /^((asset|token)( symbol)?|symbol|denom|currency|unit|coin|ticker|ccy|währung|devise|monnaie|jeton|einheit)$/,
  tokenType: /^token type$/,
  stake: /^(staked?|stake amount)$/,
  validator: /^validator$/,
  suspect: /^over$/,
};
const SUSPECT_WORD = /^(start|end|duration|schedule|release|coin|symbol|laufzeit|durée)$/;
const SUSPECT_PREFIX = /^(vest|cliff|lock|unlock|token|asset|currenc|denom|sperr|bloca)/;
const QUANTITY = /^(amount|betrag|montant|tokens$)/;
const STATUS = /^(status|statut|paid|sent|bezahlt|payé)$/;
const STATUS_QUALIFIER = /^(payment|payout|tx|is|already|date|on|out)$/;
const TEXT_WORD =
  /(name|mail)$|^(nom|member|membre|mitglied|courriel|notes?|notiz|memo|comments?|description|remarks?|team|role|group|tx|hash)$/;
const NUMBER_WORD =
  /^(no|nr|id|number|phone|mobile|tel|zip|postcode|date|timestamp|joined|year|age|hours|days|invoice|ticket)$/;
const CURRENCY = /^(usd[ct]?|eur|gbp|chf|jpy|cad|aud|euros?|dollars?|btc|eth)$/;

/**
 * In lower case. `vestingMonths`, `vesting_months` and `Vesting months` have the same words.
 * @type {(text: string) => string[]}
 */
export const wordsOf = (text) =>
  text
    .normalize()
    .replace(/(\p{Ll})(\p{Lu})/gu, '$1 $2')
    .toLowerCase()
    .match(/[\p{L}\p{N}]+/gu) ?? [];

/**
 * An address or a public key, possibly mistyped or of another chain.
 * @param {string} cell
 */
export const resemblesAddress = (cell) => /^[a-z\d]{40,}$/i.test(cell);

/**
 * The words that have the shape of our addresses. A hash in hexadecimal has no letter after `f`.
 * @param {string} cell
 */
export const addressesIn = (cell) =>
  (cell.toLowerCase().match(/[a-z\d]{60,}/g) ?? []).filter(
    (word) => word.at(-59) === '1' && /[g-z]/.test(word.slice(-58)),
  );

/** @param {string} cell */
export const isAddress = (cell) => resemblesAddress(cell) && addressesIn(cell).length > 0;

/** @param {string} cell */
export const isEmail = (cell) =>
  /^[^@]+@[^@.]+(\.[^@.]+)+$/.test(cell) && !/[\s,;:/<>()"]/.test(cell);

/** @param {string} cell */
export const hasCommentMark = (cell) => cell.startsWith('#') || cell.startsWith('//');

/** @param {string} cell */
export const namesCurrency = (cell) =>
  /\p{Sc}/u.test(cell) || wordsOf(cell).some((word) => CURRENCY.test(word));

/** @param {string[]} words */
const meaningOf = (words) =>
  Object.entries(NAMES).find(([, pattern]) => pattern.test(words.join(' ')))?.[0];

/** @param {string[]} words of an unknown title */
function doubtAbout(words) {
  const isQuantity = words.some((word) => QUANTITY.test(word));
  // `Tokens earned` names no other asset.
  const rest = words.filter((word) => !isQuantity || !/^tokens?$/.test(word));
  if (rest.some((word) => SUSPECT_WORD.test(word) || SUSPECT_PREFIX.test(word))) return 'suspect';
  return isQuantity ? 'unclear' : 'other';
}

/**
 * `Amount (ALT)` has the meaning `amount` and the unit `alt`. The unit holds all that follows the
 * name, so that no qualifier is dropped.
 * @param {string} title
 */
export function readTitle(title) {
  const [name] = title.split(/[([]/, 1);
  const words = wordsOf(name);
  // Hyphens stay, because a user's token has a symbol such as `gold-1`.
  const unit = [
    ...(title
      .slice(name.length)
      .toLowerCase()
      .match(/[\p{L}\p{N}-]+/gu) ?? []),
  ];
  const isSymbol = /^\p{Lu}+$/u.test(name.match(/[\p{L}\p{N}]+/gu)?.at(-1) ?? '');
  // `Amount in ALT` and `Amount ALT`, but not `Amount due`.
  for (const length of [2, 1]) {
    if (meaningOf(words) || meaningOf(words.slice(0, -length)) !== 'amount') continue;
    if (length === 2 ? words.at(-2) === 'in' : isSymbol) unit.unshift(...words.splice(-length));
  }
  while (unit[0] === 'in') unit.shift();
  const meaning = meaningOf(words) ?? doubtAbout(wordsOf(title));
  const countsText = ['tx count', 'comment count'].includes(words.join(' '));
  const isNumeric = title === '#' || countsText || words.some((word) => NUMBER_WORD.test(word));
  return {
    meaning,
    /** Whether the title explains numbers that are not amounts. */
    isNumeric,
    /** Whether the title is known to have no effect, so that its cells need less scrutiny. */
    isFamiliar: isNumeric || words.some((word) => TEXT_WORD.test(word)),
    isStatus: STATUS.test(words.filter((word) => !STATUS_QUALIFIER.test(word)).join(' ')),
    unit: [...unit, ...(title.match(/[\p{Sc}%‰]/gu) ?? [])].join(' '),
    marksHeader:
      ['address', 'amount'].includes(meaning) ||
      /^(name|nom|(adresse)?email(address|adresse)?|courriel)$/.test(words.join('')),
  };
}
