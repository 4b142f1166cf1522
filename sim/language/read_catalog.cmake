# Sets `result` to the translated entries of a .po file, as one C++ initializer of a CatalogEntry in each line.
# Sets `result`_plural to its plural rule. A string of a .po file is a C literal already, and the rule a C expression.
function(read_catalog result catalog)
    file(READ ${catalog} text)
    string(REGEX REPLACE "\n#,[^\n]*fuzzy[^\n]*(\n[^\n]+)*" "" text "\n${text}")
    string(REGEX REPLACE "\n#[^\n]*" "" text "${text}")
    string(REPLACE "\"\n\"" "" text "${text}")
    set(${result}_plural "" PARENT_SCOPE)
    if(text MATCHES "Plural-Forms:[^\\]* plural=([-n0-9 ()?:<>=!&|%+]+)")
        set(${result}_plural "${CMAKE_MATCH_1}" PARENT_SCOPE)
    endif()
    set(literal "(\"[^\n]*\")")
    # Each form becomes an entry for the English plural. Arabic has the most forms: six.
    string(REGEX REPLACE "\nmsgid ${literal}\nmsgid_plural" "\nmsgid_plural" text "${text}")
    foreach(form RANGE 5)
        string(REGEX REPLACE "\nmsgid_plural ${literal}\nmsgstr.${form}. ${literal}"
               "\n{\"plural ${form}\", \\1, \\2},\nmsgid_plural \\1" text "${text}")
    endforeach()
    string(REGEX REPLACE "\nmsgid_plural [^\n]*" "" text "${text}")
    string(REGEX REPLACE "\nmsgctxt ${literal}\nmsgid ${literal}\nmsgstr ${literal}" "\n{\\1, \\2, \\3}," text "${text}")
    string(REGEX REPLACE "\nmsgid ${literal}\nmsgstr ${literal}" "\n{\"\", \\1, \\2}," text "${text}")
    if(text MATCHES "\n([^{\n][^\n]*)")
        message(FATAL_ERROR "${catalog}: cannot read the line '${CMAKE_MATCH_1}'; `msgfmt --check` tells more")
    endif()
    # The header has an empty msgid, and an untranslated entry has an empty msgstr.
    string(REGEX REPLACE "\n{\"\", \"\", [^\n]*|\n[^\n]*, \"\"}," "" text "${text}")
    string(REGEX REPLACE "\n\n+" "\n" text "${text}")
    set(${result} "${text}" PARENT_SCOPE)
endfunction()
