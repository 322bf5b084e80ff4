version: 2
updates:
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
    groups:
      actions:
        patterns: ["*"]

  - package-ecosystem: maven
    directory: /
    schedule:
      interval: weekly
    groups:
      minor-and-patch:
        update-types: [minor, patch]
    # A comment in the POM says what holds each of these back.
    ignore:
      - dependency-name: com.google.errorprone:error_prone_core
        versions: ["[2.43,)"]
      - dependency-name: net.jqwik:*
        versions: ["[1.10,)"]
      - dependency-name: org.asciidoctor:asciidoctor-maven-plugin
        versions: ["[3,)"]
