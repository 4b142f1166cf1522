#include "core/metadata/client_quotas.h"

#include <gtest/gtest.h>

#include <limits>

namespace brokerscope::core {
namespace {

using Entry = AlterClientQuotasRequest::EntryData;
using Op = AlterClientQuotasRequest::OpData;

const std::vector<QuotaEntityData> shop{{"client-id", "shop"}};

class ClientQuotas : public testing::Test {
protected:
    QuotaImage image;

    /// Returns what the entry is refused for; what is granted becomes true.
    std::string alter(Entry entry) {
        std::vector<MetadataRecord> records;
        const auto response = alter_client_quotas(image, {.entries = {std::move(entry)}}, records);
        for (const MetadataRecord& record : records)
            EXPECT_TRUE(apply(std::get<ClientQuotaRecord>(record), image));
        return response.entries.front().error_message.value_or("");
    }
};

TEST_F(ClientQuotas, are_set_changed_and_removed) {
    EXPECT_EQ(alter({shop, {{"producer_byte_rate", 100}, {"request_percentage", 0.5}}}), "");
    EXPECT_EQ(alter({shop, {{"producer_byte_rate", 200}}}), "");
    const QuotaValues expected{{"producer_byte_rate", 200}, {"request_percentage", 0.5}};
    EXPECT_EQ(image.at({{"client-id", "shop"}}), expected);
    EXPECT_EQ(alter({shop, {{"producer_byte_rate", 0, true}, {"request_percentage", 0, true}}}),
              "");
    EXPECT_TRUE(image.empty());
}

TEST_F(ClientQuotas, that_change_nothing_leave_no_record) {
    EXPECT_EQ(alter({shop, {{"producer_byte_rate", 100}}}), "");
    std::vector<MetadataRecord> records;
    alter_client_quotas(
        image,
        {.entries = {{shop, {{"producer_byte_rate", 100}, {"consumer_byte_rate", 0, true}}}}},
        records);
    alter_client_quotas(
        image, {.entries = {{shop, {{"producer_byte_rate", 5}}}}, .validate_only = true}, records);
    EXPECT_TRUE(records.empty());
}

TEST_F(ClientQuotas, that_are_none_are_refused_and_say_why) {
    const double nan = std::numeric_limits<double>::quiet_NaN();
    const std::pair<Entry, std::string_view> refused[] = {
        {{{}, {}}, "Invalid empty client quota entity"},
        {{{{"group", "billing"}}, {}}, "Unhandled client quota entity type: group"},
        {{{{"client-id", ""}}, {}}, "Empty client-id not supported"},
        {{{{"ip", "10.0.0.1"}}, {}}, "Quotas for addresses are not supported"},
        {{{{"client-id", "a"}, {"client-id", "b"}}, {}},
         "Invalid client quota entity, duplicate entity entry"},
        {{shop, {{"bytes", 1}}}, "Invalid configuration key bytes"},
        {{shop, {{"controller_mutation_rate", 1}}}, "controller_mutation_rate is not supported"},
        {{shop, {{"producer_byte_rate", 0}}}, "Quota producer_byte_rate must be greater than 0"},
        {{shop, {{"producer_byte_rate", nan}}}, "Quota producer_byte_rate must be greater than 0"},
        {{shop, {{"producer_byte_rate", 1e300}}},
         "Proposed value for producer_byte_rate is too large for a LONG."},
        {{shop, {{"producer_byte_rate", 0.5}}}, "producer_byte_rate cannot be a fractional value."},
        {{shop, {{"producer_byte_rate", 1}, {"producer_byte_rate", 2}}},
         "Duplicate quota key producer_byte_rate"}};
    for (const auto& [entry, why] : refused) EXPECT_EQ(alter(entry), why);
    EXPECT_TRUE(image.empty());
}

TEST_F(ClientQuotas, are_described_by_name_by_default_and_by_kind) {
    alter({shop, {{"producer_byte_rate", 1}}});
    alter({{{"client-id", std::nullopt}}, {{"producer_byte_rate", 2}}});
    alter({{{"client-id", "shop"}, {"user", "ANONYMOUS"}}, {{"producer_byte_rate", 3}}});
    const auto found = [&](QuotaMatch match, std::optional<std::string> name, bool strict) {
        std::vector<double> values;
        const auto response = describe_client_quotas(
            image, {.components = {{"client-id", match, name}}, .strict = strict});
        EXPECT_EQ(response.error_code, ErrorCode::none);
        for (const auto& entry : *response.entries) values.push_back(entry.values.front().value);
        return values;
    };
    EXPECT_EQ(found(QuotaMatch::exact, "shop", true), std::vector{1.0});
    EXPECT_EQ(found(QuotaMatch::exact, "shop", false), (std::vector{1.0, 3.0}));
    EXPECT_EQ(found(QuotaMatch::default_name, std::nullopt, false), std::vector{2.0});
    EXPECT_EQ(found(QuotaMatch::any_name, std::nullopt, true), (std::vector{2.0, 1.0}));
    const auto refused =
        describe_client_quotas(image, {.components = {{"client-id", QuotaMatch::exact, {}}}});
    EXPECT_EQ(refused.error_code, ErrorCode::invalid_request);
    EXPECT_FALSE(refused.entries.has_value());
}

}  // namespace
}  // namespace brokerscope::core
