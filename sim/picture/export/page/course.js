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

const find = globalThis.lessonSearch(data.search);
const all = data.modules.flatMap((module) => module.lessons);

function listOf(lessons, progress) {
  return element("ul", "", ...lessons.map((lesson) => {
    const link = element("a", "", lesson.title);
    if (lesson.question !== lesson.title) link.append(element("small", "", lesson.question));
    link.href = lesson.page;
    const note = (lesson.further ? say("optional, ", "选学，") : "") + lesson.minutes +
                 say(" min", " 分钟");
    const tick = (progress[lesson.id] || {}).finished ? "✓" : "";
    return element("li", "", element("span", "tick", tick), link, element("span", "hint", note));
  }));
}

// The whole course by module, or the lessons that answer the question, the best first.
function sections(asked, progress) {
  if (!asked)
    return data.modules.filter((module) => module.lessons.length).map((module) =>
      element("section", "", element("h2", "", module.title),
              element("p", "question", module.question), listOf(module.lessons, progress)));
  const found = find(asked).map((id) => all.find((lesson) => lesson.id === id));
  return [found.length ? element("section", "", listOf(found, progress))
    : element("p", "hint", say("No lessons match your search.", "没有包含这些词的课。"))];
}

function show() {
  const progress = done().lessons || {};
  const finished = all.filter((lesson) => (progress[lesson.id] || {}).finished).length;
  $("modules").replaceChildren(...sections($("search").value.trim(), progress));
  $("progress").textContent = say(`${finished} of ${all.length} lessons completed`,
                                  `已完成 ${finished} / ${all.length} 课`);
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
