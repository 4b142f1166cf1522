# Sets `result` to the translated entries of a .po file, as one C++ initializer of a CatalogEntry in each line.
# A string of a .po file is a C literal already.
function(read_catalog result catalog)
    file(READ ${catalog} text)
    string(REGEX REPLACE "\n#,[^\n]*fuzzy[^\n]*(\n[^\n]+)*" "" text "\n${text}")
    string(REGEX REPLACE "\n#[^\n]*" "" text "${text}")
    string(REPLACE "\"\n\"" "" text "${text}")
    set(literal "(\"[^\n]*\")")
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
