# Gathers many small sources into a few that include them: headers are what a compiler spends its
# time on.
#
#   awk -v size=40 -v out=DIR -f gather.awk FILE…
#
# writes DIR/unity_0.cpp … (only what changes), of at most `size` files each, and prints how many they are.
# Neighbours stay together, since they read the same headers. Files that declare the same name in an
# anonymous namespace go into different sources; a file that opens an enum to everybody behind it comes
# last in its own.

function declared(line,    name) {
    gsub(/<[^<>]*>/, "", line)
    gsub(/<[^<>]*>/, "", line)
    if (match(line, /^(struct|class|union|enum class|enum) [A-Za-z_0-9]+/)) {
        name = substr(line, 1, RLENGTH)
        sub(/^.* /, "", name)
        return name
    }
    if (match(line, /^using [A-Za-z_0-9]+ =/)) {
        name = substr(line, 7, RLENGTH - 8)
        return name
    }
    if (!match(line, /[A-Za-z_0-9]+(\(|\[| =|\{)/)) return ""
    name = substr(line, RSTART, RLENGTH)
    sub(/[^A-Za-z_0-9].*$/, "", name)
    return name
}

# An alias may be said twice, in the same words.
function clashes(file, g,    n, names, i, said) {
    n = split(names_of[file], names, " ")
    for (i = 1; i <= n; ++i) {
        said = alias[file, names[i]]
        if ((g, names[i]) in taken && (said == "" || said != taken[g, names[i]])) return 1
    }
    return 0
}

function place(file,    g, n, names, i) {
    for (g = 0; members[g] >= size || clashes(file, g); ++g) continue
    if (g == groups) ++groups
    ++members[g]
    n = split(names_of[file], names, " ")
    for (i = 1; i <= n; ++i) taken[g, names[i]] = alias[file, names[i]]
    text[g] = text[g] "#include \"" file "\"\n"
}

FNR == 1 { files[++count] = FILENAME; hidden = 0 }
/^namespace \{/ { hidden = 1; next }
/^\}  \/\/ namespace$/ { hidden = 0 }
/^using enum / { opens_enum[FILENAME] = 1 }
hidden && /^[A-Za-z]/ && !/^(template|namespace|public|private|static_assert|TEST|INSTANTIATE)/ {
    name = declared($0)
    if (name != "") names_of[FILENAME] = names_of[FILENAME] " " name
    if (/^using .*;$/) alias[FILENAME, name] = $0
}

END {
    for (f = 1; f <= count; ++f)
        if (!(files[f] in opens_enum)) place(files[f])
    for (f = 1; f <= count; ++f)
        if (files[f] in opens_enum) {
            names_of[files[f]] = names_of[files[f]] " (enum)"
            place(files[f])
        }
    for (g = 0; g < groups; ++g) {
        path = out "/unity_" g ".cpp"
        before = ""
        while ((getline line < path) > 0) before = before line "\n"
        close(path)
        if (before != text[g]) printf "%s", text[g] > path
        close(path)
    }
    print groups
}
