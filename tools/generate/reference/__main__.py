"""`make reference` writes the generated sections of the reference pages."""

from tools.generate.reference.pages import PAGES
from tools.generate.sections import write_sections

for page, render in PAGES.items():
    write_sections(render(), page)
