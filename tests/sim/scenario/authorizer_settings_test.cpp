// The settings of the authorizer count only with values that are modeled.

#include "sim/scenario/settings/secrets.h"
#include "sim/scenario/settings/setting_catalog.h"

#include <gtest/gtest.h>

namespace brokerscope::sim::scenario {
namespace {

TEST(AuthorizerSettings, another_authorizer_or_a_placeholder_is_ignored) {
    const auto kind_of = [](std::string_view name, std::string_view value) {
        return classify_setting(core::ConfigRole::broker, "", name, value).kind;
    };
    EXPECT_EQ(kind_of("authorizer.class.name", "kafka.security.authorizer.AclAuthorizer"),
              SettingClass::Kind::no_bearing);
    EXPECT_EQ(kind_of("super.users", "${ADMINS}"), SettingClass::Kind::no_bearing);
    EXPECT_EQ(kind_of("super.users", "User:admin"), SettingClass::Kind::modeled);
}

TEST(AuthorizerSettings, a_recording_keeps_them_for_its_replay) {
    const auto is_hidden = [](const std::string& name) {
        Node value{Node::Kind::scalar, false, {}, "value", {}, {}};
        return hide_secrets(value, {"cluster", "config", name});
    };
    EXPECT_TRUE(is_hidden("listeners"));
    for (const char* name :
         {"authorizer.class.name", "super.users", "allow.everyone.if.no.acl.found"})
        EXPECT_FALSE(is_hidden(name)) << name;
}

}  // namespace
}  // namespace brokerscope::sim::scenario
