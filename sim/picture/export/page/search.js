"use strict";
// The lesson search of a course's home page. It queries the index that `lesson site` wrote, exactly
// as sim/lessons/play/search_index.cpp and search_tokens.cpp do.

/**
 * @typedef {{terms: string[], weight: number}} Phrase
 * @typedef {{lesson: string, weights: Record<string, number>, phrases: Phrase[], percent: number}} Entry
 * @typedef {{vocabulary: Record<string, string>, stems: Record<string, number>,
 *            rarity: Record<string, number>, entries: Entry[]}} Index
 */

/** @param {Index} index */
globalThis.lessonSearch = (index) => {
  const vocabulary = new Map(Object.entries(index.vocabulary));
  const stems = new Map(Object.entries(index.stems).sort(([a], [b]) => (a < b ? -1 : 1)));
  const isIdeograph = (/** @type {string} */ token) => token > "\x7f";

  /** @param {string} text */
  function tokensOf(text) {
    const token = /[A-Za-z0-9]+|[\x80-\u1fff\u2040-\u2fff\u3040-\ufeff\uff80-\u{10ffff}]/gu;
    return (text.match(token) || []).map((one) => (isIdeograph(one) ? one : one.toLowerCase()));
  }

  /** @param {string} typed */
  function stemOf(typed) {
    let word = typed;
    const replace = (/** @type {string} */ ending, by = "") => {
      if (!word.endsWith(ending) || word.length - ending.length + by.length < 3) return false;
      word = word.slice(0, -ending.length) + by;
      return true;
    };
    if (replace("ies", "y") || replace("ied", "y")) return word;
    if (!/(ss|us|is)$/.test(word)) replace("s");
    ["ing", "ed", "ly"].some((ending) => replace(ending));
    if (!replace("tion", "t")) replace("e");
    return word.length > 3 && /([a-z])\1$/.test(word) ? word.slice(0, -1) : word;
  }

  /** @type {(one: string, other: string) => boolean} */
  function isOneTypoApart(one, other) {
    if (one.length < other.length) return isOneTypoApart(other, one);
    let same = 0;
    while (same < other.length && one[same] === other[same]) ++same;
    const a = one.slice(same), b = other.slice(same);
    if (!a) return false;
    if (a.length !== b.length) return a.slice(1) === b;
    return a.slice(1) === b.slice(1) || a === b[1] + b[0] + b.slice(2);
  }

  /** @type {(word: string, isLast: boolean) => string} */
  function meantBy(word, isLast) {
    const stem = stemOf(word);
    if (isIdeograph(word) || stems.has(stem)) return stem;
    let best = stem, likeliest = 0;
    for (const [known, likelihood] of stems) {
      if (known[0] !== word[0] || likelihood <= likeliest) continue;
      const completes = isLast && word.length >= 2 && known.startsWith(word);
      const lacksEnding = known.length >= 5 && word.startsWith(known) &&
                          word.length <= known.length + 3;
      if (completes || lacksEnding || (stem.length >= 5 && isOneTypoApart(stem, known)))
        [best, likeliest] = [known, likelihood];
    }
    return best;
  }

  /** @type {(typed: string[]) => Set<string>} */
  function termsIn(typed) {
    const terms = new Set();
    /** @type {string[]} */
    let run = [];  // of ideographs that the vocabulary does not have
    const endRun = () => {
      if (run.length === 1) terms.add(run[0]);
      for (let i = 1; i < run.length; ++i) terms.add(run[i - 1] + run[i]);
      run = [];
    };
    for (let at = 0; at < typed.length;) {
      const key = (/** @type {number} */ count) => typed.slice(at, at + count).join(" ");
      let count = Math.min(8, typed.length - at);
      while (count > 0 && !vocabulary.has(key(count))) --count;
      if (count === 0 && isIdeograph(typed[at])) {
        run.push(typed[at++]);
        continue;
      }
      endRun();
      const term = count === 0 ? typed[at] : vocabulary.get(key(count));
      if (term) terms.add(term);
      at += Math.max(count, 1);
    }
    endRun();
    return terms;
  }

  /** @type {(entry: Entry, asked: Set<string>) => number} */
  function scoreOf(entry, asked) {
    let score = 0;
    for (const term of asked)
      if (Object.hasOwn(entry.weights, term)) score += entry.weights[term] * index.rarity[term];
    const bonus = new Map();
    for (const phrase of entry.phrases)
      if (phrase.terms.every((term) => asked.has(term)))
        for (const term of phrase.terms) bonus.set(term, Math.max(bonus.get(term) || 0, phrase.weight));
    for (const [term, worth] of bonus) score += worth * index.rarity[term];
    return score * entry.percent;
  }

  // IDs of the lessons that answer the question, the best first.
  return (/** @type {string} */ asked) => {
    const typed = tokensOf(asked);
    if (!typed.length) return [];
    const terms = termsIn(typed.map((word, i) => meantBy(word, i === typed.length - 1)));
    const scored = index.entries
      .map((entry) => ({ id: entry.lesson, score: terms.size ? scoreOf(entry, terms) : 1 }))
      .filter((one) => one.score > 0)
      .sort((a, b) => b.score - a.score);
    return scored.filter((one) => one.score >= Math.floor(scored[0].score / 6)).map((one) => one.id);
  };
};
