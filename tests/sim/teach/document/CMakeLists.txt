brokerscope_test(sim/teach/document
    SOURCES completion_test.cpp settings_form_test.cpp text_edits_test.cpp
    DEPENDS sim/teach/document sim/scenario sim/session)
