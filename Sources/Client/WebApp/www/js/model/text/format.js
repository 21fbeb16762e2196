// Numbers and dates as people read them. What one has is rounded down, what is missing is rounded
// up, and what one signs is not rounded.

import { browserLocales, decimal, padded, usesDecimalComma } from '../../client/index.js';
import { chainNow } from '../clock.js';

export const capital = (text) => text[0].toUpperCase() + text.slice(1);

let separator = ',';

/** Only the web app calls this, so the SDK's numbers never depend on the locale. */
export function useReaderLocale() {
  separator = usesDecimalComma() ? '\u202f' : ',';
}

export const grouped = (digits) => String(digits).replace(/\B(?=(\d{3})+$)/g, separator);

/** @param {string} number ungrouped */
export const readable = (number) =>
  (separator === ',' ? number : padded(number)).replace(/\d+/, grouped);

/** @type {(text: string | null | undefined, write: (number: string) => string) => string} */
const withAmounts = (text, write) => String(text ?? '').replace(
  /(?<![\w.,\u202f])\d+(?:[,\u202f]\d{3})*(?:\.\d+)?(?= [A-Z][A-Z\d])/g,
  (number) => write(number.replace(/[^\d.]/g, '')));

/** @param {string} [text] from the node, which writes amounts for English readers */
export const localized = (text) => withAmounts(text, readable);

/**
 * Writes the app's own amounts the same way in every locale. Quoted text is a user's, and stays.
 * @param {string} text to be signed
 */
export const localeNeutral = (text) => text.replace(/(“.*”)|[^“]+/gs, (part, quotation) => quotation
  ?? (separator === ',' ? withAmounts(part, padded) : part.replace(/(?<=\d)\u202f(?=\d)/g, '')));

export const exact = (amount, decimals) => readable(decimal(amount, decimals));

export const inUnits = (amount, { symbol, decimals }) =>
  `${exact(amount, decimals)} ${symbol.toUpperCase()}`;
/** As the command line takes it. */
export const asTyped = (amount, unit) => decimal(amount, unit.decimals) + unit.symbol.toLowerCase();

/** The last digit that matters: none after the point from 100 on, else at least two. */
function roundingStep(value, decimals) {
  const whole = value / 10n ** BigInt(decimals);
  const kept = whole >= 100n ? 0 : Math.max(2, decimals - String(value).length + 2);
  return 10n ** BigInt(Math.max(0, decimals - kept));
}

export function rounded(amount, decimals, isUp) {
  const value = BigInt(amount);
  const step = roundingStep(value, decimals);
  return exact(((value + (isUp ? step - 1n : 0n)) / step) * step, decimals);
}

/**
 * Rounds down, but ignores a shortfall of up to 1/10,000 of the last digit. Converting tokens to
 * shares can lose a base unit, which must not look like the loss of a whole token.
 * @param {bigint | string} amount
 * @param {number} decimals
 */
export function roundedStake(amount, decimals) {
  const value = BigInt(amount);
  return rounded(value + roundingStep(value, decimals) / 10_000n, decimals);
}

/** A part of a whole, both of them whole numbers of any size, with one place behind the point. */
export const percent = (part, whole) =>
  `${BigInt(whole) && exact((BigInt(part) * 1000n) / BigInt(whole), 1)}%`;

export const ratioPercent = ({ numerator, denominator }) =>
  `${Math.round((1000 * numerator) / denominator) / 10}%`;

export const part = (value, whole) => (Number(whole) ? Number(value) / Number(whole) : 0);

function writer(more) {
  // Without its leading zero, 03:58 could be read as the afternoon.
  const { hour12 } = new Intl.DateTimeFormat(browserLocales(), { hour: 'numeric' })
    .resolvedOptions();
  const { format } = new Intl.DateTimeFormat(browserLocales(), { day: 'numeric', month: 'long',
    hour: hour12 ? 'numeric' : '2-digit', minute: '2-digit', ...more });
  // Anybody can sign a time that no calendar has.
  return (time) => format(Math.min(time, 8e15)).replace(' at ', ', ')
    // Direction marks keep a right-to-left date in order within an English sentence.
    .replace(/^.*[\u0590-\u08ff].*$/, '\u200f$&\u200e');
}
const [near, far, withSeconds] = [{}, { year: 'numeric' }, { second: '2-digit' }].map(writer);
const away = (time) => Math.abs(time - chainNow());

/** `28 December, 14:52`, in the browser's locale; with its year if that is half a year away. */
export const date = (time) => (away(time) > 180 * 86_400_000 ? far : near)(time);

/** `28 December` */
export const day = writer({ hour: undefined, minute: undefined });

/** What is soon over needs its seconds. */
export const moment = (time) => (away(time) > 3_600_000 ? date : withSeconds)(time);

const units = [['day', 86_400_000], ['hour', 3_600_000], ['minute', 60_000], ['second', 1_000]];
/** A twelfth of 365 days, as forms read it. */
const MONTH_MS = 2_628_000_000n;
const count = (number, name) => `${number} ${name}${number === 1 ? '' : 's'}`;

/** `9 days`, `1 day 4 hours`, `40 seconds`: the greatest unit, and the next one below two of it. */
export function duration(milliseconds) {
  const index = units.findIndex(([, length]) => milliseconds >= length);
  if (index < 0) return count(Math.max(1, Math.round(milliseconds / 100)) / 10, 'second');
  const [name, length] = units[index];
  const number = Math.floor(milliseconds / length);
  const [small, smallLength] = units[index + 1] ?? [];
  const rest = small && number < 2 ? Math.floor((milliseconds % length) / smallLength) : 0;
  return count(number, name) + (rest ? ` ${count(rest, small)}` : '');
}

/**
 * `2 days 12 hours`: a duration without rounding, for terms that a user signs or votes on.
 * @param {number | string} milliseconds
 */
export function exactDuration(milliseconds) {
  let rest = BigInt(milliseconds);
  if (rest % MONTH_MS === 0n && rest % 86_400_000n) return count(Number(rest / MONTH_MS), 'month');
  return [...units, ['millisecond', 1]].flatMap(([name, length]) => {
    const number = Number(rest / BigInt(length));
    rest %= BigInt(length);
    return number ? count(number, name) : [];
  }).join(' ');
}

/**
 * Rounds down, except that a period of several days keeps its full length for its first hour.
 * @param {number} time
 */
export function left(time) {
  if (!(time > chainNow())) return 'ends now';
  const span = away(time);
  return `${duration(span > 2 * 86_400_000 ? span + 3_600_000 : span)} left`;
}

/**
 * A duration as forms and the CLI accept it.
 * @param {number} span in milliseconds
 */
export function spanText(span) {
  const [unit, length] = Object.entries({ d: 864e5, h: 36e5, s: 1e3, ms: 1 })
    .find(([, each]) => span % each === 0);
  return span / length + unit;
}

/**
 * In lower case, and without a user token's number.
 * @param {{symbol: string}} unit
 */
export const bareSymbol = ({ symbol }) => symbol.toLowerCase().replace(/-\d+$/, '');

/** @type {(unit: {symbol: string}, all: {symbol: string}[]) => boolean} */
export function ownsBareSymbol(unit, all) {
  const namesakes = all.filter((each) => bareSymbol(each) === bareSymbol(unit));
  return namesakes.length === 1 && namesakes[0].symbol === unit.symbol;
}
