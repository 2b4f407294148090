site_name: Monitors
theme:
  name: material
  font: false
  features: [navigation.instant]
  palette:
    - media: "(prefers-color-scheme)"
      toggle: { icon: material/brightness-auto, name: Always light }
    - media: "(prefers-color-scheme: light)"
      scheme: default
      toggle: { icon: material/brightness-7, name: Always dark }
    - media: "(prefers-color-scheme: dark)"
      scheme: slate
      toggle: { icon: material/brightness-4, name: As the system }
extra_javascript: [{ path: "monscope-0.1.0/monscope-blocks.js", type: module }]
markdown_extensions:
  - pymdownx.superfences:
      custom_fences:
        - { name: mon-figure, class: mon-figure, format: !!python/name:pymdownx.superfences.fence_code_format }
        - { name: monscope, class: monscope, format: !!python/name:pymdownx.superfences.fence_code_format }
