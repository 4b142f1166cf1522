#include "sim/picture/scene/sentences/event_sentence.h"

#include "core/base/printable.h"
#include "sim/picture/scene/sentences/application_sentences.h"
#include "sim/picture/scene/sentences/client_sentences.h"
#include "sim/picture/scene/sentences/cluster_sentences.h"
#include "sim/picture/scene/sentences/group_sentences.h"
#include "sim/picture/scene/sentences/placement_sentences.h"
#include "sim/picture/scene/sentences/quorum_sentences.h"
#include "sim/picture/scene/sentences/share_sentences.h"
#include "sim/picture/scene/sentences/transaction_sentences.h"
#include "sim/picture/scene/sentences/world_sentences.h"

#include <variant>

namespace brokerscope::sim::scene {

namespace {

/// One overload set, so that an event without a sentence does not compile.
struct AllSentences : WorldSentences,
                      ClusterSentences,
                      ClientSentences,
                      GroupSentences,
                      ApplicationSentences,
                      TransactionSentences,
                      QuorumSentences,
                      PlacementSentences,
                      ShareSentences {
    using WorldSentences::operator();
    using ClusterSentences::operator();
    using ClientSentences::operator();
    using GroupSentences::operator();
    using ApplicationSentences::operator();
    using TransactionSentences::operator();
    using QuorumSentences::operator();
    using PlacementSentences::operator();
    using ShareSentences::operator();
};

}  // namespace

std::string sentence_of(const trace::Event& event, const Teller& teller) {
    const SentenceWriter writer{event, teller};
    const AllSentences sentences{{writer}, {writer}, {writer}, {writer}, {writer},
                                 {writer}, {writer}, {writer}, {writer}};
    // Names come from scenario files and real clients.
    return core::printable(trace::visit_fact(sentences, event.payload));
}

}  // namespace brokerscope::sim::scene
