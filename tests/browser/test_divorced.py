#!/usr/bin/env python3
"""Who reads a letter when the parents live apart, and the school closes one child's diary to the father."""
import sys

from test_families import main

FATHER = {"sourcedId": "302", "role": "guardian", "familyName": "Дадаев", "givenName": "Руслан",
          "middleName": "Олегович", "agentSourcedIds": ["101", "102"]}
GRANDMOTHER = {"sourcedId": "303", "role": "guardian", "familyName": "Кольцова", "givenName": "Нина",
               "middleName": "Павловна", "agentSourcedIds": ["102"]}

if __name__ == "__main__":
    sys.exit(main("divorced.js", [FATHER, GRANDMOTHER], father=302, pupil=102))
