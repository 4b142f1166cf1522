// "The Kustomization File" in the reference of Kustomize 5, and the charts that others render.
#include "sim/audit/units/kustomize.h"

#include "core/base/shell_word.h"
#include "sim/audit/units/patches.h"

#include <fmt/format.h>

namespace brokerscope::sim::config_files {

namespace {

constexpr std::array<std::string_view, 3> kustomization_names{"kustomization.yaml",
                                                              "kustomization.yml", "Kustomization"};
/// Bases that include each other twice could otherwise double at each level.
constexpr std::size_t resources_max = 20'000;
constexpr int depth_max = 30;

void collect(const Document& document, const YamlNode& node, Resources& all) {
    if (node["apiVersion"].exists() && node["kind"].exists()) all.push_back({&document, &node});
    for (const YamlNode& item : node["items"].children) collect(document, item, all);
}

/// All keys and values below `node`, each on a line.
std::string words_in(const YamlNode& node) {
    std::string words = node.key + "\n" + node.text + "\n";
    for (const YamlNode& child : node.children) words += words_in(child);
    return words;
}

bool has_decisive_setting(const std::string& words) {
    const bool is_about_kafka = lowercase(words).contains("kafka");
    return std::ranges::any_of(split(words, '\n'), [&](std::string_view line) {
        const std::string_view name = decisive_setting(line, false);
        return !name.empty() && (is_about_kafka || !is_ambiguous(name));
    });
}

/// `words` are those of a patch and of its target.
bool touches_settings(const std::string& words) {
    const std::string dotted = "." + dotted_words(words) + ".";
    return has_decisive_setting(words) ||
           (dotted.contains(".kafka.") &&
            contains_any(dotted, {".replicas.", ".config.", ".storage.", ".roles.", ".rack.",
                                  ".delete.", ".remove."}));
}

/// A chart that starts brokers, and not a tool such as `kafka-ui`.
bool is_broker_chart(std::string_view chart) {
    return chart.ends_with("kafka") ||
           contains_any(chart, {"kafka-cluster", "kafka-topic", "cp-helm-charts"});
}

const YamlNode* find_chart(const YamlNode& node) {
    for (const YamlNode& child : node.children) {
        if (child.key == "chart" && !child.text.empty()) return &child;
        if (const YamlNode* below = find_chart(child)) return below;
    }
    return nullptr;
}

struct Build {
    Resources resources;
    std::vector<const Document*> bases;  ///< kustomizations
    std::vector<const Document*> files;  ///< its own
    bool changes_kafka = false;          ///< with its own patches or components
};

class Builder {
public:
    explicit Builder(Project& project) : project_(project) {}

    Overlays run() && {
        std::vector<const Document*> all;
        for (const Document* document : project_.pending())
            if (is_kustomization(document->name) && !document->error) all.push_back(document);
        for (const Document* document : all) project_.claim(*document);
        for (const Document* document : all)
            if (document->root()["kind"].text != "Component") build(*document, 0);
        for (const Document* document : all) {
            if (referenced_.contains(document->number)) continue;
            std::set<std::size_t> seen;
            deploy(*document, document->path, seen);
        }
        for (const Overlay& overlay : result_.all)
            for (const Resource& resource : overlay.resources)
                if (!unpatched_.contains(resource.document->number))
                    project_.claim(*resource.document);
        return std::move(result_);
    }

private:
    /// A kustomization that only lists others adds nothing, except that they are deployed together.
    void deploy(const Document& kustomization, const std::string& top,
                std::set<std::size_t>& seen) {
        if (!seen.insert(kustomization.number).second) return;
        const Build& built = build(kustomization, 0);
        project_.deployments[kustomization.path].insert(top);
        if (built.changes_kafka) {
            if (std::ranges::count(result_.all, kustomization.path, &Overlay::path) == 0)
                result_.all.push_back({kustomization.path, built.resources});
            return;
        }
        for (const Document* file : built.files) {
            unpatched_.insert(file->number);
            project_.deployments[file->path].insert(top);
        }
        for (const Document* base : built.bases) deploy(*base, top, seen);
    }

    /// In a cycle, the build that is in progress counts as empty.
    const Build& build(const Document& kustomization, int depth) {
        const auto [known, is_new] = builds_.try_emplace(kustomization.number);
        if (is_new) {
            Build built;
            add(kustomization, built, depth);
            known->second = std::move(built);
        }
        return known->second;
    }

    const Document* kustomization_at(const Document& from, const YamlNode& folder) {
        for (const std::string_view name : kustomization_names)
            if (const Document* found =
                    project_.find(path_from(from.path, fmt::format("{}/{}", folder.text, name)))) {
                referenced_.insert(found->number);
                return found;
            }
        return nullptr;
    }

    void add(const Document& own, Build& built, int depth) {
        const YamlNode& root = own.root();
        if (depth > depth_max) return reject(own, root, "");
        for (const char* list : {"resources", "bases"})
            for (const YamlNode& item : root[list].children) {
                Resources more;
                if (const Document* base = kustomization_at(own, item)) {
                    built.bases.push_back(base);
                    more = build(*base, depth + 1).resources;
                } else if (const Document* file = project_.find(path_from(own.path, item.text))) {
                    built.files.push_back(file);
                    more = resources_in(*file);
                }
                if (built.resources.size() + more.size() > resources_max)
                    return reject(own, item, "");
                built.resources.insert(built.resources.end(), more.begin(), more.end());
            }
        for (const YamlNode& item : root["components"].children)
            if (const Document* component = kustomization_at(own, item);
                component != nullptr && ++components_ < resources_max)
                add(*component, built, depth + 1);
        for (const char* list : {"patchesStrategicMerge", "patches", "patchesJson6902"})
            for (const YamlNode& item : root[list].children) add_patch(own, item, built);
        for (const YamlNode& item : root["replicas"].children) set_replicas(item, built);
        reject_others(own);
    }

    void reject_others(const Document& own) {
        const YamlNode& root = own.root();
        for (const char* list : {"configMapGenerator", "secretGenerator"})
            if (has_decisive_setting(words_in(root[list]))) reject(own, root[list], "");
        for (const char* list : {"replacements", "transformers"})
            for (const YamlNode& item : root[list].children) {
                const std::string& path = item.text.empty() ? item["path"].text : item.text;
                const Document* file =
                    path.empty() ? nullptr : project_.open(path_from(own.path, path));
                if (touches_settings(file != nullptr ? file->text : words_in(item)))
                    reject(own, item, "");
            }
        for (const YamlNode& chart : root["helmCharts"].children)
            if (is_broker_chart(chart["name"].text) || has_decisive_setting(words_in(chart)))
                reject(own, chart, "--enable-helm ");
    }

    void set_replicas(const YamlNode& item, Build& built) {
        YamlNode count = item["count"];
        count.written = std::exchange(count.key, "replicas");
        const YamlNode spec{.type = YamlNode::Type::map, .key = "spec", .children = {count}};
        for (Resource& resource : built.resources)
            if (resource.name() == item["name"].text && resource["spec"]["template"].exists())
                merge_into(change(resource, "", built),
                           {.type = YamlNode::Type::map, .children = {spec}}, false);
    }

    void add_patch(const Document& own, const YamlNode& item, Build& built) {
        const YamlNode& given = item.text.empty() ? item["patch"] : item;
        const bool is_inline = item["patch"].exists() || given.text.contains('\n');
        const Document* patch =
            is_inline ? &project_.embed(given, "patch.yaml")
                      : project_.open(path_from(own.path, item.text + item["path"].text));
        // Whatever its name, and a JSON patch starts with a bracket.
        if (patch != nullptr && patch->syntax == Document::Syntax::properties)
            patch = &project_.embed({.text = patch->text, .line = 0, .file = patch->path},
                                    "patch.yaml");
        const YamlNode& target = item["target"];
        if (patch == nullptr || patch->error || patch->nodes.empty()) {
            const std::string words = words_in(item) + (patch != nullptr ? patch->text : "");
            if (lowercase(words).contains("kafka") ||
                (!target.exists() && std::ranges::any_of(built.resources, &Resource::is_strimzi)))
                reject(own, item, "");
            return;
        }
        for (const YamlNode& node : patch->nodes)
            if (!apply(node, target, built) && touches_settings(words_in(node) + words_in(target)))
                reject(own, item, "");
    }

    /// Returns false if the patch has changed nothing, or not all that Kustomize would.
    bool apply(const YamlNode& patch, const YamlNode& target, Build& built) {
        const std::string& kind = (target.exists() ? target : patch)["kind"].text;
        const std::string& name = (target.exists() ? target : patch["metadata"])["name"].text;
        if (target["labelSelector"].exists() || target["annotationSelector"].exists() ||
            target["namespace"].exists())
            return false;
        const auto is_target = [&](const Resource& one) {
            return (kind.empty() || kind == one.kind()) &&
                   (name.empty() || name == ".*" || name == one.name());
        };
        if (std::ranges::none_of(built.resources, is_target)) return false;
        const std::string words = words_in(patch);
        bool is_whole = true;
        for (Resource& resource : built.resources) {
            if (!is_target(resource)) continue;
            YamlNode& changed = change(resource, words, built);
            if (patch.type == YamlNode::Type::list)
                for (const YamlNode& operation : patch.children)
                    is_whole = apply_operation(changed, operation) && is_whole;
            // With a target, the patch's own name and kind mean nothing.
            for (const YamlNode& part : patch.children)
                if (is_one_of(part.key, {"spec", "data"}))
                    merge_into(changed, {.type = YamlNode::Type::map, .children = {part}},
                               !resource.is_strimzi());
        }
        if (patch["$patch"].text == "delete") std::erase_if(built.resources, is_target);
        return is_whole;
    }

    /// A copy that the resource then points to, because other overlays share the original.
    YamlNode& change(Resource& resource, const std::string& patch, Build& built) {
        built.changes_kafka |= contains_any(lowercase(patch + words_in(*resource.node)),
                                            {"kafka", "spring_profiles_active"});
        YamlNode& copy = result_.patched.emplace_back(*resource.node);
        resource.node = &copy;
        return copy;
    }

    void reject(const Document& own, const YamlNode& at, std::string_view options) {
        const std::string command =
            fmt::format("kubectl kustomize {}{} | brokerscope audit -", options,
                        core::shell_word(folder_of(own.path).empty() ? "." : folder_of(own.path)));
        project_.reject(
            {.line = at.line, .file = own.path}, "patch",
            translations("this part of the kustomization is not read; audit its result: {}",
                         command));
    }

    Project& project_;
    Overlays result_;
    std::map<std::size_t, Build> builds_;
    std::set<std::size_t> referenced_, unpatched_;
    std::size_t components_ = 0;
};

}  // namespace

Resources resources_in(const Document& document) {
    Resources all;
    for (const YamlNode& node : document.nodes) collect(document, node, all);
    return all;
}

bool is_kustomization(std::string_view name) {
    return std::ranges::count(kustomization_names, name) > 0;
}

Overlays build_overlays(Project& project) { return Builder(project).run(); }

bool reject_release(Project& project, const Resource& resource) {
    if (!contains_any(resource["apiVersion"].text, {"fluxcd.io/", "argoproj.io/", "cattle.io/"}) ||
        !is_one_of(resource.kind(),
                   {"HelmRelease", "Application", "ApplicationSet", "HelmChart", "Kustomization"}))
        return false;
    const YamlNode& spec = resource["spec"];
    const YamlNode* named = find_chart(spec);
    const std::string chart = named != nullptr ? named->text : spec["chartRef"]["name"].text;
    // Both can also patch the manifests that they apply.
    const std::string patches =
        words_in(spec["patches"]) + words_in(spec["source"]["kustomize"]["patches"]);
    if (!is_broker_chart(chart) && !has_decisive_setting(words_in(spec)) &&
        !touches_settings(patches))
        return true;
    const std::string name = core::shell_word(resource.name());
    const std::string command =
        (resource["apiVersion"].text.contains("argoproj") ? "argocd app manifests " + name
         : resource.kind() == "Kustomization"
             ? fmt::format("flux build kustomization {} --path {}", name,
                           core::shell_word(spec["path"].text))
             : fmt::format("helm template {} CHART --values VALUES", name)) +
        " | brokerscope audit -";
    project.reject((named != nullptr ? *named : spec).entry(""), "chart",
                   translations("the values of this {} are not read; audit its result: {}",
                                resource.kind(), command));
    return true;
}

}  // namespace brokerscope::sim::config_files
