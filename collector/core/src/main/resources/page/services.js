// Searches and filters the table of services, lists a row's advisories, and offers the rows that are found as a CSV file.
// The address keeps the reader's choices: #services?find=java+11&severity=high.
(function () {
  'use strict';
  var services = document.querySelector('.view[data-view=services]');
  if (!services) { return; }
  var TONES = { critical: 'bad', high: 'bad', medium: 'warning', low: 'warning', unrated: 'bad' };
  var SEVERITIES = Object.keys(TONES);
  // A browser needs seconds to lay out thousands of rows, so the rest waits behind a button.
  // fleet.css has the same number, for the time before this script runs.
  var FIRST_ROWS = 200;
  var data = JSON.parse(document.getElementById('services.data').textContent);
  var search = services.querySelector('input');
  var showAll = services.querySelector('.scroll > button');
  var severity = '';

  data.parts.forEach(function (part) {
    part.nameWords = words(part.name);
    part.findings = part.findings.map(function (at) { return data.findings[at]; });
    var names = words(part.findings.map(function (each) { return [each.id, each.artifacts, each.severity]; }).join());
    // An alias counts only as a whole, because it may name another product, as BIT-solr-2023-44487 does.
    part.words = new Set(names.concat(words(part.findings.map(function (each) { return each.aliases; }).join())));
    part.pieces = new Set(Array.from(new Set(names)).flatMap(pieces));
  });
  var rows = Array.from(services.querySelectorAll('tbody tr'), function (element, index) {
    var row = data.rows[index];
    var texts = Array.from(element.querySelectorAll('td :is(b, small, span, time)'), function (each) { return each.textContent; });
    return Object.assign(row, {
      element: element,
      name: element.cells[0].textContent,
      parts: row.parts.map(partAt),
      vulnerable: row.vulnerable.map(partAt),
      // A bare number in a cell may be a count, so versions are looked up in the row's parts.
      words: new Set(words(texts.join()).filter(function (word) { return !/^\d+$/.test(word); }))
    });
  });
  var found = rows;

  function partAt(index) {
    return data.parts[index];
  }

  function words(text) {
    return text.toLowerCase().split(/[\s,;:()"]+/).filter(Boolean);
  }

  // "cve-2021-44228" is also found by "cve-2021", "2021-44228" and "44228". A piece that looks like a version is left out.
  function pieces(word) {
    var all = word.split('-');
    return all.flatMap(function (_, from) { return all.slice(from).map(function (_, more) { return all.slice(from, from + more + 1).join('-'); }); })
      .filter(function (piece) { return !/^\d{1,3}(\.|$)/.test(piece); });
  }

  function add(parent, tag, text, className) {
    return parent.appendChild(Object.assign(document.createElement(tag), { textContent: text || '' }, className && { className: className }));
  }

  // "9" and "9.0" match the version 9.0.83, but not 19.0 or 9.01.
  function hasVersion(part, version) {
    var own = (part.version || '').toLowerCase();
    return own.startsWith(version) && !/\d/.test(own.charAt(version.length));
  }

  // "spring" means Spring rather than Spring Boot, if the table has both.
  function partsNamed(word) {
    var named = data.parts.filter(function (part) { return part.nameWords.includes(word); });
    var exactly = named.filter(function (part) { return part.nameWords.at(-1) === word; });
    return new Set(exactly.length ? exactly : named);
  }

  // Returns the test of a row for one word of the search. A version that follows the name of a part must be that part's.
  function matcher(word, at, all) {
    var version = word.replace(/\.x?$/, '');
    var isVersion = Charts.isVersion(word);
    var named = partsNamed(isVersion ? all[at - 1] : '');
    if (named.size) {
      return function (row) {
        return row.parts.some(function (part) { return named.has(part) && hasVersion(part, version); })
          || row.vulnerable.some(function (part) { return named.has(part) && part.pieces.has(word); });
      };
    }
    // "web" means the service of that name, if there is one, rather than the artifact spring-web.
    var isService = rows.some(function (row) { return row.name.toLowerCase() === word; });
    return function (row) {
      return row.name.toLowerCase().includes(word) || row.words.has(word)
        || row.parts.some(function (part) { return part.nameWords.includes(word) || (isVersion && hasVersion(part, version)); })
        || row.vulnerable.some(function (part) { return part.words.has(word) || (!isService && part.pieces.has(word)); });
    };
  }

  function show(limit) {
    var places = new Map(found.map(function (row, place) { return [row, place]; }));
    rows.forEach(function (row) {
      [row.element, row.list].filter(Boolean).forEach(function (element) {
        element.hidden = !places.has(row);
        element.classList.toggle('later', places.get(row) >= limit);
      });
    });
    showAll.hidden = found.length <= limit;
    showAll.textContent = 'Show all ' + found.length.toLocaleString('en') + ' rows';
  }

  // A search for an advisory cannot find the services in which its package is not checked.
  function result(typed, matching, scope) {
    var count = (found.length || 'Nothing') + ' found' + (severity && ' with the filter "' + severity + '", and ' + (matching.length || 'nothing') + ' without it');
    var isAdvisory = typed.some(Charts.isAdvisory);
    if (matching.length) { return count + (isAdvisory ? '. Others may be affected too: a service is checked only for the parts that its row names.' : ''); }
    return count + '. The search knows whole words and ids, not nicknames. ' + scope;
  }

  function filter() {
    var typed = words(search.value);
    var tests = typed.map(matcher);
    var matching = rows.filter(function (row) { return tests.every(function (test) { return test(row); }); });
    found = matching.filter(function (row) { return !severity || row.severity === severity; });
    buttons.forEach(function (button) {
      button.lastChild.textContent = matching.filter(function (row) { return row.severity === button.value; }).length.toLocaleString('en');
      button.setAttribute('aria-pressed', String(button.value === severity));
    });
    show(FIRST_ROWS);
    showAll.parentElement.scrollTop = 0;
    var status = services.querySelector('[role=status]');
    status.textContent = typed.length || severity ? result(typed, matching, status.dataset.scope) : '';
    document.querySelector('nav a[data-view=services]')?.setAttribute('href', address());
  }

  function address() {
    var choices = String(new URLSearchParams([['find', search.value], ['severity', severity]].filter(function (choice) { return choice[1]; })));
    return '#services' + (choices && '?' + choices);
  }

  function choose() {
    filter();
    history.replaceState(null, '', address());
  }

  function readAddress() {
    var parts = location.hash.split('?');
    var choices = new URLSearchParams(parts[0] === '#services' ? parts[1] : '');
    search.value = choices.get('find');
    severity = (choices.get('severity') || '').toLowerCase();
    // A link may ask for a severity that no row has now. Its button lets the reader turn the filter off.
    if (severity && !buttons.some(function (button) { return button.value === severity; })) { buttons.push(severityButton(severity)); }
    filter();
  }

  function severityButton(name) {
    var button = add(services.querySelector('.severities'), 'button', name + ' ', 'pill ' + (TONES[name] || (name === 'none known' ? 'clear' : 'unknown')));
    button.value = name;
    add(button, 'b');
    button.addEventListener('click', function () {
      severity = severity === name ? '' : name;
      choose();
    });
    return button;
  }

  function listFinding(list, finding) {
    var item = add(list, 'li');
    add(add(item, 'span'), 'b', finding.severity, 'pill ' + TONES[finding.severity]);
    var id = add(add(item, 'span'), finding.link ? 'a' : 'span', finding.id);
    if (finding.link) { Object.assign(id, { href: finding.link, target: '_blank', rel: 'noreferrer' }); }
    add(add(item, 'span', finding.summary + ' '), 'small', finding.artifacts.concat(finding.aliases).join(', '));
    add(item, 'span', finding.fix, 'soft');
  }

  // The advisories get a row of their own below the service, which gives them the table's whole width.
  function listAdvisories(row) {
    row.list = Object.assign(document.createElement('tr'), { className: 'findings' });
    var cell = Object.assign(row.list.insertCell(), { colSpan: row.element.cells.length });
    row.vulnerable.forEach(function (part) {
      add(cell, 'h3', [part.name, part.version].join(' ').trim() + ': ' + part.fixes);
      var list = add(cell, 'ul');
      part.findings.forEach(function (finding) { listFinding(list, finding); });
    });
    row.list.hidden = row.element.hidden;
    row.element.after(row.list);
  }

  function componentsOf(row) {
    return row.parts.slice(1, -1);
  }

  // Returns the CSV cells of a row by column. A count is left empty if it is 0 only because a part was not checked.
  function csvCells(row, components) {
    var findings = new Map();
    row.vulnerable.flatMap(function (part) { return part.findings; })
      .sort(function (one, other) { return SEVERITIES.indexOf(one.severity) - SEVERITIES.indexOf(other.severity); })
      .forEach(function (finding) { if (!findings.has(finding.id)) { findings.set(finding.id, finding.severity); } });
    function count(number) { return number || (row.unchecked ? null : 0); }
    function versionOf(part) { return part.version || 'unknown'; }
    return [
      ['service', row.name], ['product', row.parts[0].name], ['version', versionOf(row.parts[0])], ['Java', versionOf(row.parts.at(-1))],
      ['severity', row.severity], ['advisories', count(findings.size)]
    ].concat(
      SEVERITIES.map(function (name) { return [name, count(Array.from(findings.values()).filter(function (each) { return each === name; }).length)]; }),
      [
        ['worst advisory', findings.keys().next().value],
        ['fixed in', row.vulnerable.map(function (part) { return part.name + ' ' + (part.target || '(' + part.fixes + ')'); }).join(', ')],
        ['not checked', row.unchecked], ['support', row.support], ['support ended for', row.ended],
        ['next end of support', row.nextEnd], ['next end is for', row.ending],
        ['last day', row.element.querySelector('time').textContent], ['silent', row.isSilent ? 'yes' : 'no']
      ],
      components.map(function (name) {
        return [name, row.parts.slice(0, -1).filter(function (part) { return part.name === name; }).map(versionOf).join(', ')];
      }),
      [['advisory ids', Array.from(findings.keys()).join(', ')]]);
  }

  function csv() {
    var components = Array.from(new Set(rows.flatMap(componentsOf).map(function (part) { return part.name; }))).sort();
    function column(at) { return function (cell) { return cell[at]; }; }
    return Charts.csv(
      rows.length ? csvCells(rows[0], components).map(column(0)) : [],
      found.map(function (row) { return csvCells(row, components).map(column(1)); }));
  }

  var present = new Set(rows.map(function (row) { return row.severity; }));
  var buttons = Array.from(new Set(SEVERITIES.concat('not checked', Array.from(present)))).filter(present.has, present).map(severityButton);
  search.addEventListener('input', choose);
  showAll.addEventListener('click', function () {
    show(Infinity);
    showAll.parentElement.focus({ preventScroll: true });
  });
  // The event does not bubble, so it is captured.
  services.addEventListener('toggle', function (toggle) {
    var row = rows.find(function (each) { return each.element.contains(toggle.target); });
    row.list?.remove();
    if (toggle.target.open) { listAdvisories(row); }
  }, true);
  services.querySelector('.controls').append(Charts.download('services.csv', 'text/csv', csv));
  // page.js has chosen the view by now. The choices stay while the reader looks at another view.
  addEventListener('hashchange', function () { if (!services.hidden) { readAddress(); } });
  readAddress();
  services.classList.add('ready');
})();
