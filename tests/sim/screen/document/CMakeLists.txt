brokerscope_test(sim/screen/document
    SOURCES completion_test.cpp settings_form_test.cpp text_edits_test.cpp
    DEPENDS sim/screen/document sim/scenario sim/session)
