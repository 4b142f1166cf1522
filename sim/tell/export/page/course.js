"use strict";
// The path of a course: its lessons by module, found by words of their questions; what was done in
// this browser, and a file of it to hand in.
(() => {
const data = JSON.parse(document.getElementById("data").textContent);
const $ = (id) => document.getElementById(id);
const say = (en, chinese) => (data.language === "zh" ? chinese : en);

function done() {
  try { return JSON.parse(localStorage.getItem("brokerscope")) || {}; } catch { return {}; }
}

function element(tag, className, ...children) {
  const made = document.createElement(tag);
  if (className) made.className = className;
  made.append(...children);
  return made;
}

// What was asked, as sim/lesson/play/finder.cpp takes it apart: words, and pairs of ideographs.
function termsOf(asked) {
  const word = "[a-z0-9](?:[a-z0-9._=-]*[a-z0-9])?";
  const ideographs = "[^\\x00-\\x7f\\u2000-\\u203f\\u3000-\\u303f\\uff00-\\uff7f]+";
  const runs = asked.toLowerCase().match(new RegExp(`${word}|${ideographs}`, "g")) || [];
  const pairs = (run) => Array.from({ length: run.length - 1 }, (_, i) => run.slice(i, i + 2));
  const terms = runs.flatMap((run) => run < "\x7f" || run.length < 2 ? [run] : pairs(run));
  const idle = (term) => /^([a-z0-9]{1,3}|messages?|records?|kafka|does)$/.test(term);
  return new Set(terms.every(idle) ? terms : terms.filter((term) => !idle(term)));
}

// A term counts the more, the fewer lessons have it, and more in a title. Says of a lesson whether it
// is near enough.
function finder(asked) {
  const all = data.modules.flatMap((module) => module.lessons);
  const weights = new Map(all.map((lesson) => [lesson, 0]));
  for (const term of termsOf(asked)) {
    const having = all.filter((lesson) => lesson.words.includes(term));
    for (const lesson of having)
      weights.set(lesson, weights.get(lesson) +
                          (all.length - having.length + 1) * (lesson.head.includes(term) ? 3 : 1));
  }
  const best = Math.max(...weights.values());
  return (lesson) => !asked.trim() || (best > 0 && weights.get(lesson) * 3 >= best * 2);
}

function show() {
  const lessons = done().lessons || {};
  const fits = finder($("search").value);
  let finished = 0, all = 0;
  const modules = [];
  for (const module of data.modules) {
    const list = element("ul", "");
    for (const lesson of module.lessons) {
      const is_finished = (lessons[lesson.id] || {}).finished;
      ++all;
      if (is_finished) ++finished;
      if (!fits(lesson)) continue;
      const link = element("a", "", lesson.title);
      if (lesson.question !== lesson.title) link.append(element("small", "", lesson.question));
      link.href = lesson.page;
      const note = (lesson.further ? say("optional, ", "选学，") : "") + lesson.minutes +
                   say(" min", " 分钟");
      list.append(element("li", "", element("span", "tick", is_finished ? "✓" : ""), link,
                          element("span", "hint", note)));
    }
    if (!list.children.length) continue;
    modules.push(element("section", "", element("h2", "", module.title),
                         element("p", "question", module.question), list));
  }
  if (!modules.length)
    modules.push(element("p", "hint", say("No lessons match your search.", "没有包含这些词的课。")));
  $("modules").replaceChildren(...modules);
  $("progress").textContent = say(`${finished} of ${all} lessons completed`,
                                  `已完成 ${finished} / ${all} 课`);
}

$("title").textContent = data.title;
$("other").textContent = say("中文", "English");
$("other").href = data.other;
$("search").placeholder = say("What do you want to learn about?", "你想弄懂什么？");
$("search").setAttribute("aria-label", $("search").placeholder);
$("search").oninput = show;
$("name").placeholder = say("Your name", "你的名字");
$("name").setAttribute("aria-label", $("name").placeholder);
$("save").textContent = say("Save my answers", "保存我的答案");
$("hand-in").onsubmit = (event) => {
  event.preventDefault();
  const name = $("name").value.trim();
  if (!name) { $("name").focus(); return; }
  const file = new Blob([JSON.stringify({ version: 1, lessons: {}, ...done(), name }, null, 2)],
                        { type: "application/json" });
  const link = element("a", "");
  link.href = URL.createObjectURL(file);
  link.download = `${name}.json`;
  link.click();
  URL.revokeObjectURL(link.href);
  $("saved").textContent = say("Saved to your Downloads folder. Submit this file to your teacher.",
                               "已存到下载文件夹，把这个文件交给老师。");
};
addEventListener("pageshow", show);  // also on the way back from a lesson
show();

// For a test without hands: what would be handed in.
if (location.hash === "#autotest") {
  const result = element("pre", "", JSON.stringify(done()));
  result.id = "autotest";
  document.body.append(result);
}
})();
