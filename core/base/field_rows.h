#pragma once
// Expands a list of rows, `(a, b) (c, d) ...`, so that a struct's members and the code that visits
// them come from one list. WIRE_FIELDS and EVENT_FIELDS are built on it.
//
// Each use defines two macros that expand one row and end in each other's name, because a macro
// cannot call itself. BROKERSCOPE_ROWS starts that chain and removes the name that is left over:
//
//     #define MEMBER_A(type, name) type name; MEMBER_B
//     #define MEMBER_B(type, name) type name; MEMBER_A
//     #define MEMBER_A_END
//     #define MEMBER_B_END
//     BROKERSCOPE_ROWS(MEMBER_A (int, x) (int, y))  // int x; int y;

#define BROKERSCOPE_ROWS(...) BROKERSCOPE_END_ROWS(__VA_ARGS__)
#define BROKERSCOPE_END_ROWS(...) __VA_ARGS__##_END
