brokerscope_test(docs SOURCES api_page_test.cpp commands_page_test.cpp docs_test.cpp keys_page_test.cpp
                         links_test.cpp
                 DEPENDS sim/scenario core/protocol core/base LABEL story)
add_dependencies(test_docs brokerscope)
