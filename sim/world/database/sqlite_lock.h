#pragma once
// Gives one thread at a time the state that SQLite shares across the process.
//
// Simulations may run on several threads: the GUI replays one while it serves another. SQLite has
// one list of VFS names and one random number generator. A simulation holds this lock from the
// moment it registers its VFS or seeds the generator until it has finished using it.

#include <sqlite3.h>

namespace brokerscope::sim {

/// Holds the lock for its lifetime. A thread may take the lock more than once.
class SqliteLock {
public:
    SqliteLock() { sqlite3_mutex_enter(shared()); }
    ~SqliteLock() { sqlite3_mutex_leave(shared()); }
    SqliteLock(const SqliteLock&) = delete;
    SqliteLock& operator=(const SqliteLock&) = delete;

private:
    static sqlite3_mutex* shared() {
        static sqlite3_mutex* const handle = sqlite3_mutex_alloc(SQLITE_MUTEX_RECURSIVE);
        return handle;
    }
};

}  // namespace brokerscope::sim
