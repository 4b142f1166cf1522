// What scenario files could say they still can: `schema.json` of each earlier product (without its
// help, patterns and bounds) against today's.

#include "sim/scenario/format/schema.h"
#include "tests/support/paths.h"

#include <gmock/gmock.h>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <fstream>
#include <set>

namespace brokerscope::sim {
namespace {

using Json = nlohmann::json;

class SchemaComparison {
public:
    SchemaComparison(const Json& was, const Json& is) : was_(was), is_(is) {}

    /// Empty: whatever `was` accepts, `is` accepts.
    std::string loss(const Json& was, const Json& is) {
        if (is.is_boolean()) return is.get<bool>() ? "" : " is refused";
        if (was.is_boolean()) return "";
        const Json& old = resolve(was_, was);
        const Json& now = resolve(is_, is);
        // Schemas refer to each other in circles: what is being looked at holds.
        if (!seen_.emplace(&old, &now).second) return "";
        if (now.contains("anyOf") && !old.contains("anyOf")) return loss_in_all(old, now);
        if (old.contains("anyOf")) {
            for (const Json& one : old["anyOf"])
                if (std::string lost = loss(one, now); !lost.empty()) return lost;
            return "";
        }
        return loss_here(old, now);
    }

private:
    static const Json& resolve(const Json& root, const Json& schema) {
        if (!schema.contains("$ref")) return schema;
        return root.at(Json::json_pointer(schema["$ref"].get<std::string>().substr(1)));
    }
    static std::set<std::string> types(const Json& schema) {
        std::set<std::string> found;
        if (!schema.contains("type")) return found;
        if (schema["type"].is_string()) return {schema["type"].get<std::string>()};
        for (const Json& one : schema["type"]) found.insert(one.get<std::string>());
        return found;
    }

    /// One of the ways of `now` has to do.
    std::string loss_in_all(const Json& old, const Json& now) {
        std::string last;
        for (const Json& one : now["anyOf"]) {
            const auto before = seen_;
            last = loss(old, one);
            if (last.empty()) return "";
            seen_ = before;
        }
        return last;
    }

    std::string loss_here(const Json& old, const Json& now) {
        const std::set<std::string> accepted = types(now);
        for (const std::string& type : types(old))
            if (!accepted.empty() && !accepted.contains(type) &&
                !(type == "integer" && accepted.contains("number")))
                return " may no longer be of type " + type;
        if (now.contains("enum")) {
            if (!old.contains("enum")) return " is limited to some words";
            for (const Json& word : old["enum"])
                if (std::ranges::find(now["enum"], word) == now["enum"].end())
                    return " may no longer be " + word.dump();
        }
        for (const Json& key : now.value("required", Json::array()))
            if (const Json needed = old.value("required", Json::array());
                std::ranges::find(needed, key) == needed.end())
                return " now needs " + key.dump();
        const Json others = now.value("additionalProperties", Json(true));
        const Json had = old.value("properties", Json::object());
        const Json known = now.value("properties", Json::object());
        for (const auto& [key, value] : had.items()) {
            const std::string lost =
                known.contains(key)
                    ? loss(value, now["properties"][key])
                    : (others.is_boolean() && !others.get<bool>() ? " is gone" : "");
            if (!lost.empty()) return "/" + key + lost;
        }
        for (const char* inner : {"items", "additionalProperties"})
            if (old.contains(inner) && now.contains(inner) && old[inner] != Json(false))
                if (std::string lost = loss(old[inner], now[inner]); !lost.empty())
                    return std::string("/") + inner + lost;
        return "";
    }

    const Json& was_;
    const Json& is_;
    std::set<std::pair<const Json*, const Json*>> seen_;
};

std::string loss(const Json& was, const Json& is) {
    return SchemaComparison(was, is).loss(was, is);
}

TEST(EarlierScenarios, whatever_was_accepted_still_is) {
    std::ifstream in(source_path("tests/compat/f6cb8ed/schema.json"));
    const Json was = Json::parse(in);
    const Json is = Json::parse(scenario::json_schema());
    EXPECT_EQ(loss(was, is), "");
    // The comparison sees what is missing, deep down too.
    Json less = is;
    less["$defs"]["a-cluster"]["properties"].erase("topics");
    EXPECT_EQ(loss(was, less), "/cluster/topics is gone");
    less = is;
    less["properties"]["settle"]["enum"] = {"all", "core"};
    EXPECT_EQ(loss(was, less), "/settle may no longer be \"none\"");
}

}  // namespace
}  // namespace brokerscope::sim
