"""The search in a whole configuration: each pool is searched as it would be alone, and their fixes become one."""
