brokerscope_library(sim/screen/document
    SOURCES branches.cpp completion.cpp continuation.cpp run_document.cpp setting_meanings.cpp
            settings_form.cpp settings_page.cpp draft_page.cpp text_edits.cpp
    DEPENDS core/base core/config sim/explain/rerun sim/scenario sim/session sim/screen/page
    LIBRARIES fmt::fmt)
