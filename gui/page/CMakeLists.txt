brokerscope_library(gui/page QT
    SOURCES article_view.cpp block_widgets.cpp page_style.cpp page_view.cpp table_view.cpp tree_view.cpp link_delegate.h
    DEPENDS gui/widgets gui/engine sim/screen/page sim/picture/scene core/base
    LIBRARIES Qt6::Widgets fmt::fmt)
