#pragma once
// Responses that fail a whole request. Most repeat the topics, partitions, groups or resources that
// the request names, with the error in each. Their FROM_REQUEST rows (codec.h) say which fields
// those are.

#include "core/protocol/admin/create_topics.h"
#include "core/protocol/admin/delete_topics.h"
#include "core/protocol/partitions/metadata.h"
#include "core/protocol/security/alter_user_scram_credentials.h"

#include <algorithm>
#include <concepts>
#include <optional>
#include <vector>

namespace brokerscope::core {

namespace protocol_detail {

template <class To, class From>
void repeat(To& to, const From& from);

template <class Part>
struct Repeater {
    const Part& part;

    void field(auto&, const auto&...) {}
    template <class T, class Get>
    void field(T& value, const FromRequest<Get>& from, const auto&...) {
        repeat(value, from.get(part));
    }
};

template <class To, class From>
void repeat(To& to, const From& from) {
    if constexpr (std::assignable_from<To&, const From&>) {
        to = from;
    } else if constexpr (requires { from.has_value(); }) {
        if (from) repeat(to, *from);
    } else if constexpr (requires { to.emplace_back(); }) {
        for (const auto& element : from) repeat(to.emplace_back(), element);
    } else {
        Repeater<From> repeater{from};
        To::describe(repeater, to);
    }
}

template <class Visit>
struct EntryFinder {
    Visit& visit;
    bool has_entries = false;

    void field(auto&, const auto&...) {}
    template <class List, class Get>
        requires List::value_type::has_wire_fields
    void field(List& entries, const FromRequest<Get>&) {
        has_entries = true;
        for (auto& entry : entries) {
            if constexpr (requires { entry.error_code; }) visit(entry);
            entry.describe(*this, entry);
        }
    }
};

}  // namespace protocol_detail

/// A response with an entry for everything that `request` names, and no error yet.
template <class Request>
ResponseOf<Request> response_for(const Request& request) {
    ResponseOf<Request> response;
    protocol_detail::repeat(response, request);
    if constexpr (std::same_as<Request, CreateTopicsRequest>) {
        for (auto& topic : response.topics) topic.configs.emplace();
    } else if constexpr (std::same_as<Request, DeleteTopicsRequest>) {
        for (const std::string& name : request.topic_names) response.responses.push_back({name});
    } else if constexpr (std::same_as<Request, MetadataRequest>) {
        // A request may name a topic by its ID two versions before a response may.
        for (auto& topic : response.topics) topic.name = topic.name.value_or("");
    } else if constexpr (std::same_as<Request, AlterUserScramCredentialsRequest>) {
        // Each user has one result, however many changes it has.
        auto& results = response.results;
        protocol_detail::repeat(results, request.upsertions);
        std::ranges::sort(results, {}, &AlterUserScramCredentialsResponse::Result::user);
        results.erase(std::ranges::unique(results).begin(), results.end());
    }
    return response;
}

/// Calls `visit` with each entry that answers a part of the request and has an error code. False if
/// this kind of response has no such entries.
bool visit_entries(auto& response, auto visit) {
    protocol_detail::EntryFinder<decltype(visit)> finder{visit};
    response.describe(finder, response);
    return finder.has_entries;
}

/// The response that fails all of `request` (AbstractRequest.getErrorResponse). It has the error
/// once if it has a field for that, and otherwise in each entry.
template <class Request>
ResponseOf<Request> failed_response(const Request& request, ErrorCode error) {
    ResponseOf<Request> failed;
    if constexpr (requires { failed.error_code; }) {
        failed.error_code = error;
    } else {
        failed = response_for(request);
        const bool has_entries = visit_entries(failed, [&](auto& one) { one.error_code = error; });
        ASSERT(has_entries, "a response has a place for an error");
    }
    return failed;
}

bool says_not_controller(const auto& response) {
    bool says = false;
    const auto check = [&](const auto& part) {
        says = says || part.error_code == ErrorCode::not_controller;
    };
    if constexpr (requires { response.error_code; })
        check(response);
    else
        visit_entries(response, check);
    return says;
}

}  // namespace brokerscope::core
