brokerscope_test(core/transaction
    SOURCES transaction_metadata_test.cpp
    DEPENDS core/transaction)
