- id: brokerscope-audit
  name: Audit Kafka settings
  description: Fails if the repository's Kafka settings can lose records. Needs brokerscope on the PATH.
  # A user's `args` replace those of the hook, so the gate is part of the command.
  entry: brokerscope audit . --require at-least-once
  language: system
  pass_filenames: false
  # Source code, a manifest, or a deleted file can change the verdict too.
  always_run: true
