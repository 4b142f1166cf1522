// Lessons, as a part of the format. What the words mean is at the plain values in sim/lessons.

#include "sim/scenario/format/shape.h"
#include "sim/scenario/layer_words.h"

namespace brokerscope::sim::scenario {
namespace {

using Words = std::string_view;

const Shape ids_shape{.what = "a list of names", .scalar = Form::id, .item = &id_shape};
const Shape word_list_shape{
    .what = "a name, or a list of names", .scalar = Form::text, .item = &words_shape};
const Shape text_list_shape{.what = "a list of strings", .item = &text_shape, .items_most = 10};

constexpr Words view_words[] = {"stage",  "logs",     "space-time", "metrics",   "timeline",
                                "events", "verdict",  "follow",     "groups",    "bytes",
                                "disk",   "overview", "ownership",  "durability"};
const Shape view_shape{.what = "a view", .words = view_words};
const Shape views_shape{.what = "a list of views", .item = &view_shape};
const Shape layer_shape{.what = "a layer of the stage", .words = layer_words};
const Shape layers_shape{.what = "a list of layers", .item = &layer_shape};
constexpr Key show_keys[] = {
    {"views", &views_shape, {}, "the views shown at the start"},
    {"nodes", &nodes_shape, {}, "the nodes that the lesson is about"},
    {"metrics", &word_list_shape, {}, "the metrics that the lesson is about"},
    {"layers", &layers_shape, {}, "the layers of the stage to switch on"},
    {"hide", &layers_shape, {}, "the layers of the stage to switch off"},
};
const Shape show_shape{.what = "the initial display", .keys = show_keys};

constexpr Words kind_words[] = {"choice", "several", "number", "point"};
const Shape kind_shape{.what = "a question type", .words = kind_words};
constexpr Words pace_words[] = {"slow", "normal", "express"};
const Shape pace_shape{.what = "a pace", .words = pace_words};

constexpr Key answer_keys[] = {
    {"text", &text_shape, required, "the text of the answer"},
    {"right",
     &right_shape,
     {},
     "when the answer is correct: true, an event that occurs before the step stops, or expected "
     "results"},
    {"variant",
     &id_shape,
     {},
     "in a lab, the variant that has this hidden fault; each student gets one"},
    {"why", &text_shape, {}, "the explanation shown if this answer is wrong"},
};
const Shape answer_shape{.what = "an answer", .keys = answer_keys};
const Shape answers_shape{
    .what = "a list of answers", .item = &answer_shape, .items_least = 2, .items_most = 6};
const Shape truth_shape{
    .what = "a value, or a list of values", .scalar = Form::any, .item = &any_shape};
const Shape within_shape{.what = "a tolerance", .scalar = Form::integer, .least = 0};
const Shape targets_shape{.what = "a node, partition or record, or a list of them",
                          .scalar = Form::any,
                          .item = &any_shape};
const Shape compare_shape{.what = "a variant, or two of them",
                          .scalar = Form::id,
                          .item = &id_shape,
                          .items_least = 2,
                          .items_most = 2};

constexpr Key chart_keys[] = {
    {"figure", &words_shape, required, "a check, a count or a metric"},
    {"of", &ids_shape, required,
     "the variants to chart, one bar each; `story` is the base scenario"},
};
const Shape chart_shape{.what = "a chart", .keys = chart_keys};

constexpr Words act_words[] = {"lose",    "delay",      "hold",  "answer",   "cut",
                               "one-way", "isolate",    "slow",  "crash",    "power-loss",
                               "pause",   "disk.flush", "start", "shutdown", "elect"};
const Shape act_shape{.what = "an action", .words = act_words};
const Shape act_list_shape{
    .what = "a list of actions", .item = &act_shape, .items_least = 1, .items_most = 20};
const Shape at_most_shape{
    .what = "a number of actions", .scalar = Form::integer, .least = 1, .most = 10};
const Shape offered_shape{.what = "a list of values, the current one first",
                          .item = &any_shape,
                          .items_least = 2,
                          .items_most = 6};
const Shape settings_shape{.what = "a map of paths and their allowed values",
                           .own_names = Form::any,
                           .value = &offered_shape};
const Shape changes_shape{
    .what = "a map of paths and values", .own_names = Form::any, .value = &any_shape};
constexpr Key acts_keys[] = {
    {"allow", &act_list_shape, {}, "the actions that the student may take"},
    {"on", &nodes_shape, {}, "the nodes that actions may target; default: all nodes"},
    {"set",
     &settings_shape,
     {},
     "settings that the student may change, by dotted path, with the current value first"},
    {"at.most", &at_most_shape, "1",
     "the maximum number of actions; a changed setting counts as one"},
};
const Shape acts_shape{.what = "the allowed actions", .keys = acts_keys};

const Shape search_runs_shape{
    .what = "a number of runs", .scalar = Form::integer, .least = 1, .most = 1000};
constexpr Key search_keys[] = {
    {"faults", &ids_shape, required, "the fault models to search"},
    {"runs", &search_runs_shape, "40", "the number of runs with faults"},
    {"expect", &expect_shape, required,
     "the checks, counts and metrics that must hold in each of those runs"},
};
const Shape search_shape{.what = "a fault search", .keys = search_keys};
const Shape varied_values_shape{
    .what = "a list of values", .item = &any_shape, .items_least = 1, .items_most = 100};
const Shape varied_shape{.what = "a map of paths and their values",
                         .own_names = Form::any,
                         .value = &varied_values_shape};
constexpr Key lab_case_keys[] = {
    {"set", &changes_shape, {}, "values by dotted path that the scenario has in this case"},
    {"try", &text_shape, {}, "the task, in place of the last step's"},
    {"goal", &expect_shape, {}, "its goal"},
    {"solution", &fault_list_shape, {}, "actions that reach this goal"},
    {"solution.set", &changes_shape, {}, "settings that reach this goal"},
};
const Shape lab_case_shape{.what = "a case of a lab", .keys = lab_case_keys};
const Shape lab_cases_shape{.what = "a list of cases", .item = &lab_case_shape, .items_most = 100};
constexpr Key lab_keys[] = {
    {"cases",
     &lab_cases_shape,
     {},
     "other forms of the task; a student's ID selects one, or the task as written"},
    {"vary", &varied_shape, {}, "values by dotted path; a student's ID selects one for each path"},
    {"symptoms",
     &word_list_shape,
     {},
     "the checks, counts and metrics from which the student finds the hidden fault"},
};
const Shape lab_shape{.what = "a lab", .keys = lab_keys};

constexpr Key step_show_keys[] = {
    {"views", &views_shape, {}, "the views shown from this step on"},
    {"layers",
     &layers_shape,
     {},
     "the layers to switch on from this step on, in place of earlier layers and hide"},
    {"hide",
     &layers_shape,
     {},
     "the layers to switch off from this step on, in place of earlier layers and hide"},
    {"keep",
     &targets_shape,
     {},
     "the records that stay in view at this step, and the partition to zoom in on"},
};
const Shape step_show_shape{.what = "a step's display", .keys = step_show_keys};

constexpr Key step_keys[] = {
    {"say", &text_shape, {}, "a caption, shown when the step stops"},
    {"ask", &text_shape, {}, "a question, asked before the simulation runs to the step's stop"},
    {"compare",
     &compare_shape,
     {},
     "a variant to compare with the lesson's run, or two variants to compare"},
    {"try", &text_shape, {}, "a challenge for the student"},
    {"from", &stop_shape, {}, "with compare and ask, the event at which the question is asked"},
    {"until", &stop_shape, {}, "where the step stops: the nth matching event, or end"},
    {"recap", &boolean_shape, "false", "show this step's picture again with the takeaway"},
    {"focus", &targets_shape, {}, "the nodes, partitions and records to highlight"},
    {"show", &step_show_shape, {}, "changes the views from this step on"},
    {"pace", &pace_shape, "normal", "the playback speed of this step: slow, normal or express"},
    {"kind", &kind_shape, "choice", "the question type: choice, several, number or point"},
    {"answers", &answers_shape, {}, "the possible answers to a choice or several question"},
    {"answer",
     &truth_shape,
     {},
     "the correct answer: an expression such as leo(orders/0) - 1 for number; nodes or records for "
     "point"},
    {"within", &within_shape, "0", "with number, the tolerance of the answer"},
    {"hints", &text_list_shape, {}, "hints, shown one at a time on request"},
    {"reveal",
     &text_shape,
     {},
     "the explanation shown with the student's answer when the step stops"},
    {"look",
     &word_list_shape,
     {},
     "with compare, the checks, counts and metrics to show side by side"},
    {"chart",
     &chart_shape,
     {},
     "a bar chart of one value across several runs, shown after the step"},
    {"in", &id_shape, {}, "with try, the variant to use; default: the lesson's variant"},
    {"goal", &expect_shape, {}, "with try, the results that the student must cause"},
    {"acts", &acts_shape, {}, "with try, what the student may do"},
    {"search",
     &search_shape,
     {},
     "with try in a lab, a fault search that must find nothing with the student's settings"},
    {"solution", &fault_list_shape, {}, "with try, actions that reach the goal"},
    {"solution.set",
     &changes_shape,
     {},
     "with try, settings that reach the goal, alone or with the actions"},
    {"debrief", &text_shape, {}, "with try, the text shown when the goal is reached"},
    {"impossible", &text_shape, {}, "with try, the explanation if the goal cannot be reached"},
};
const Shape step_shape{.what = "a step", .keys = step_keys};
const Shape steps_shape{
    .what = "a list of steps", .item = &step_shape, .items_least = 1, .items_most = 12};

constexpr Key practice_keys[] = {
    {"settings", &word_list_shape, {}, "the relevant settings of a real cluster"},
    {"signs", &text_shape, {}, "the symptoms on a real cluster"},
    {"says", &word_list_shape, {}, "error messages as they appear in clients and logs"},
};
const Shape practice_shape{.what = "the practical advice", .keys = practice_keys};

const Shape minutes_shape{
    .what = "a number of minutes", .scalar = Form::integer, .least = 1, .most = 60};
constexpr Key lesson_keys[] = {
    {"id", &id_shape, {}, "the lesson's ID; default: the scenario's ID"},
    {"title", &text_shape, required, "the lesson's title, which should not reveal the answer"},
    {"question",
     &text_shape,
     {},
     "the question that the lesson answers; default: the first question in the summary"},
    {"variant", &id_shape, {}, "the variant that the lesson uses; default: the base scenario"},
    {"minutes", &minutes_shape, "6", "the length of the lesson in minutes"},
    {"needs", &ids_shape, {}, "prerequisite lessons"},
    {"terms", &ids_shape, {}, "glossary terms"},
    {"show", &show_shape, {}, "the views, nodes and metrics shown at the start"},
    {"table", &boolean_shape, "false", "collect the lesson's comparisons in one table, a row each"},
    {"steps", &steps_shape, required, "the steps, each with one of say, ask, compare and try"},
    {"lab", &lab_shape, {}, "makes the lesson a graded lab, whose last step is the task"},
    {"takeaway", &text_shape, required, "the main point to remember"},
    {"practice", &practice_shape, {}, "practical advice for real clusters"},
    {"simplified", &text_shape, {}, "what the simulation omits in this lesson"},
    {"notes", &text_shape, {}, "notes for the teacher"},
};

}  // namespace

const Shape lesson_shape{.what = "a lesson, or a list of them",
                         .item = &one_lesson_shape,
                         .items_least = 1,
                         .items_most = 20,
                         .keys = lesson_keys};
const Shape one_lesson_shape{.what = "a lesson", .keys = lesson_keys};

}  // namespace brokerscope::sim::scenario
