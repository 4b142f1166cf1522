# One line a room, from the bottom up. Boost and others use the words `signals` and `slots` too, and
# text in a program is UTF-8 by intent, never by a silent conversion.
add_compile_definitions(QT_NO_KEYWORDS QT_NO_CAST_FROM_ASCII QT_NO_CAST_TO_ASCII)
add_subdirectory(engine)
add_subdirectory(canvas)
add_subdirectory(models)
add_subdirectory(widgets)
add_subdirectory(panels)
add_subdirectory(editor)
add_subdirectory(lesson)
add_subdirectory(home)
add_subdirectory(export)
add_subdirectory(sandbox)
add_subdirectory(app)
