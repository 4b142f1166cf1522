brokerscope_library(gui/panels QT COLD
    SOURCES
        acting.cpp
        answer_button.cpp
        bytes_panel.cpp
        card_button.cpp
        choice_box.cpp
        commands.cpp
        comparison.cpp
        dialogs.cpp
        differences_panel.cpp
        start_page.cpp
        drag_bin.cpp
        events_panel.cpp
        export_dialog.cpp
        file_row.cpp
        film.cpp
        film_dialog.cpp
        follow_panel.cpp
        format.cpp
        glossary_page.cpp
        icons.cpp
        inspector_panel.cpp
        lesson_challenge.cpp
        lesson_finder.cpp
        lesson_keys.cpp
        lesson_outcome.cpp
        lesson_panel.cpp
        lesson_proof.cpp
        lesson_row.cpp
        lesson_view.cpp
        library_page.cpp
        link_delegate.h
        number_box.cpp
        pictures.cpp
        promises_page.cpp
        second_world.cpp
        serve_bar.cpp
        setting_boxes.cpp
        story_html.cpp
        style.cpp
        tables.cpp
        teacher_window.cpp
        timeline_panel.cpp
        toast.cpp
        top_bar.cpp
        verdict_panel.cpp
        world_panel.cpp
    DEPENDS sim/lesson/model sim/lesson/play sim/lesson/publish sim/actions sim/inspect
            sim/judge/guarantee sim/tell/explain sim/tell/export gui/models gui/canvas gui/engine
            sim/tell/scene sim/session sim/judge/view sim/scenario core/trace core/base
    LIBRARIES Qt6::Widgets fmt::fmt)
