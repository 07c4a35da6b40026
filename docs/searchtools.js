// The site's search. It adds up the scores that `loom docs` has computed, exactly as `Index.search` does there.
"use strict";

const Search = {
  setIndex(index) {
    const question = new URLSearchParams(location.search).get("q") ?? "";
    const show = () => showAnswers(question, findAnswers(index, question));
    if (document.readyState === "loading") document.addEventListener("DOMContentLoaded", show);
    else show();
  },
};

function listTerms(index, question) {
  const words = question.toLowerCase().match(new RegExp(index.word, "g")) ?? [];
  const stem = (word) => index.endings.reduce((rest, [ending, by]) => rest.replace(new RegExp(ending), by), word);
  const terms = words.filter((word) => !index.ignored.includes(word)).map(stem);
  return new Set([...terms, ...terms.slice(1).map((second, nth) => `${terms[nth]} ${second}`)]);
}

function addUp(scores, terms) {
  const sums = {};
  for (const term of terms) {
    if (!Object.hasOwn(scores, term)) continue;
    for (const [position, score] of Object.entries(scores[term])) sums[position] = (sums[position] ?? 0) + score;
  }
  return sums;
}

function findAnswers(index, question) {
  const terms = listTerms(index, question);
  const ofPages = addUp(index.pageScores, terms);
  const best = new Map();
  for (const [position, score] of Object.entries(addUp(index.sectionScores, terms))) {
    const answer = index.answers[position];
    const total = index.weights[answer.page] * (score + index.wholePage * (ofPages[answer.page] ?? 0));
    if (total > (best.get(answer.page)?.total ?? -1)) best.set(answer.page, { total, answer });
  }
  return [...best.values()].sort((first, second) => second.total - first.total).map((each) => each.answer);
}

function showAnswers(question, answers) {
  const make = (tag, properties) => Object.assign(document.createElement(tag), properties);
  const list = make("ul", { className: "search" });
  for (const answer of answers.slice(0, 20)) {
    const item = list.appendChild(make("li"));
    item.append(make("a", { href: answer.url, textContent: answer.title }), make("p", { textContent: answer.summary }));
  }
  const heading = answers.length ? `Results for "${question}"` : `Nothing matches "${question}". Try other words.`;
  document.getElementById("search-results").replaceChildren(make("h2", { textContent: heading }), list);
  for (const field of document.querySelectorAll('input[name="q"]')) field.value = question;
}
