#pragma once
// Sentences for core/trace/application_events.h: applications' databases and services.

#include "sim/picture/scene/sentences/sentence_writer.h"

#include <string>

namespace brokerscope::sim::scene {

struct ApplicationSentences : SentenceWriter {
    std::string operator()(const trace::RowWritten& fact) const {
        return say("{} writes a row for {}/{} to table {}", node(), name(fact.client),
                   fact.record.value, name(fact.table));
    }
    std::string operator()(const trace::RecordDerived& fact) const {
        return say("{0} derives record {3} from offset {1} of {2}", node(), fact.offset.value,
                   in(fact.partition), own(fact.record, 1));
    }
    std::string operator()(const trace::RecordParked& fact) const {
        return say("{} parks offset {} of {} until the record that failed with this key succeeds",
                   node(), fact.offset.value, in(fact.partition));
    }
    std::string operator()(const trace::RecordRecognised& fact) const {
        return say("{} finds offset {} of {} in its deduplication table and skips it", node(),
                   fact.offset.value, in(fact.partition));
    }
    std::string operator()(const trace::RowUndone& fact) const {
        return say("{} rolls back the row for {}/{} in table {}", node(), name(fact.client),
                   fact.record.value, name(fact.table));
    }
    std::string operator()(const trace::CallMade& fact) const {
        return say("{} calls {} for {}", node(), name(fact.service), own(fact.record, 1));
    }
    std::string operator()(const trace::CallAnswered& fact) const {
        if (fact.error != core::ErrorCode::none)
            return say("{} fails to call {} for {}: {}", node(), name(fact.service),
                       own(fact.record, 1), core::to_string(fact.error));
        return say("{} receives a response from {} for {}", node(), name(fact.service),
                   own(fact.record, 1));
    }
    std::string operator()(const trace::CallRefused& fact) const {
        return say("{} is at capacity and rejects the call for {}/{}", node(), name(fact.client),
                   fact.record.value);
    }
    std::string operator()(const trace::ServiceEffect& fact) const {
        return say("{} performs side effect {} for {}/{}", node(), name(fact.effect),
                   name(fact.client), fact.record.value);
    }
};

}  // namespace brokerscope::sim::scene
