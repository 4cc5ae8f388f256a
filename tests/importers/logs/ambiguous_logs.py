"""Logs whose date order or duration unit is ambiguous."""

DAYS = "time;took_ms\n" + "".join(f"04/03/2026 09:30:{second:02d};{second + 20}\n" for second in range(30))
LONG = "start,duration_s,status\n" + "".join(f"2026-12-14T09:30:{second:02d}Z,{40_000 + second},200\n" for second in range(30))
