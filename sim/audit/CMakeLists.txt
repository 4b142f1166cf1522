brokerscope_library(sim/audit
    SOURCES audit.cpp audit_html.cpp audit_json.cpp audit_sarif.cpp audit_text.cpp fixes.cpp intake.cpp
            intake_cluster.cpp intake_nodes.cpp intake_topic.cpp intake_version.cpp on_screen.cpp proof.cpp
            remedies.cpp scan.cpp scan_list.cpp scan_plan.cpp searches.cpp setup.cpp summary.cpp verdict.cpp
            wording.cpp
    DEPENDS sim/scenario/config_files sim/search/fault_search sim/session sim/run sim/explain
            sim/tell/report sim/judge/verdict sim/scenario core/base sim/audit/units
            sim/judge/guarantee
    LIBRARIES fmt::fmt)
