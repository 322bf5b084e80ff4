// Shows what the address asks for: #PRODUCT/CHART?days=30&find=java. In place of a chart, "all" opens everything.
// An address without a product shows the first view.
(function () {
  'use strict';
  var sections = all(document, 'section[data-product]');
  var views = all(document, '.view');
  var method = document.getElementById('how.counted');
  var period = document.getElementById('period');
  var search = document.getElementById('search');
  var controls = document.querySelector('main > .controls');
  var missing = document.getElementById('missing');
  var section, product, charts, linked;
  var openedBySearch = [];
  var isPaper = false;

  // The address stays that of the view, so that a reader can go on there.
  document.querySelector('header .about a').addEventListener('click', function (click) {
    click.preventDefault();
    explain();
  });
  all(document, '#endpoint').forEach(function (url) { url.textContent = new URL('.', location.origin + location.pathname); });
  if (sections.length === 0) { return; }
  all(document, '.count > p').forEach(function (line) { line.innerHTML = line.innerHTML.replace(/\d{4}-\d\d-\d\d/g, '<time>$&</time>'); });

  function explain() {
    method.open = true;
    method.scrollIntoView();
    method.querySelector('summary').focus({ preventScroll: true });
  }

  function nameOf(view) {
    return view.dataset.view || view.id;
  }

  function all(parent, selector) {
    return Array.from(parent.querySelectorAll(selector));
  }

  function isOverTime(chart) {
    return chart.kind === 'LINE' || chart.kind === 'STACK';
  }

  // A week or a month is in the period if any of its days is.
  function inPeriod(chart) {
    if (!period.value || !isOverTime(chart)) { return chart; }
    var days = period.value - 1 + (chart.roles.includes('WEEK') ? 6 : 0);
    var first = new Date(Date.parse(product.day) - days * 864e5).toISOString();
    return Object.assign({}, chart, { rows: chart.rows.filter(function (row) { return row[0] >= first.slice(0, row[0].length); }) });
  }

  function isInView(element) {
    return !element.closest('[hidden], details:not([open])');
  }

  // Draws only what a reader sees, and again only if it would look different.
  function drawOpen() {
    all(section, '.drawing').filter(isInView).forEach(function (element) {
      var figure = element.closest('figure');
      var chart = inPeriod(charts.get(element.dataset.chart));
      // These are the widths in a card on A4 or Letter paper.
      element.style.width = !isPaper ? '' : figure.matches('.charts > .narrow:has(> .unfolded)') ? '300px' : '660px';
      var look = [chart.id, chart.rows.length, element.offsetWidth, isPaper].join();
      var table = figure.querySelector('.scroll');
      if (element.look !== look) { Charts.draw(element, chart, product, isPaper); }
      element.look = look;
      if (table.look !== look && isInView(table) && !table.closest('.table.unfolded') && (isOverTime(chart) || chart.kind === 'TABLE')) {
        Charts.fillTable(table, chart, isPaper);
        table.look = look;
      }
    });
    all(document, '.view:not([hidden]) .scroll').filter(isInView).forEach(markCuts);
  }

  function markCuts(box) {
    box.classList.toggle('cut-left', box.scrollLeft > 1);
    box.classList.toggle('cut-right', box.scrollWidth - box.clientWidth - box.scrollLeft > 1);
  }

  // Paper gets all that is folded away, but a chart's table only if the reader has opened it.
  function unfoldForPaper(event) {
    isPaper = event.type === 'beforeprint';
    all(document, isPaper ? ':is(section.view:not([hidden]) details, .method):not([open])' : '.unfolded').forEach(function (part) {
      part.open = part.classList.toggle('unfolded', isPaper);
    });
    drawOpen();
  }

  // Opens the topics around a figure, and returns those that were closed.
  function reveal(figure) {
    var closed = all(section, 'details:not([open])').filter(function (topic) { return topic.contains(figure); });
    closed.forEach(function (topic) { topic.open = true; });
    return closed;
  }

  // A chart is also found by the headings above it, and by the lines of "Needs attention" that lead to it.
  function searchText(part) {
    var name = part.dataset.name;
    var chart = charts.get(name);
    var headings = all(section, 'details.topic, .count').filter(function (group) { return group.contains(part); })
      .map(function (group) { return group.firstElementChild; });
    var alerts = all(section, '.attention a').filter(function (link) { return decodeURI(link.hash).split(/[/?]/)[1] === name; });
    var own = chart
      ? [chart.id, chart.title, chart.words, chart.columns, isOverTime(chart) ? '' : Charts.labels(chart)].concat(all(part, 'figcaption, .unused p').map(spacedText))
      : [spacedText(part), part.dataset.keywords, all(part, '[data-feature]').map(function (each) { return each.dataset.feature; })];
    return own.concat(headings.concat(alerts).map(spacedText)).join(' ');
  }

  // Unlike textContent, this keeps the texts of neighboring cells apart.
  function spacedText(node) {
    return node.nodeType === Node.TEXT_NODE ? node.data : Array.from(node.childNodes, spacedText).join(' ');
  }

  // A version is one word: "4.1" finds 4.1.2, but neither 4.10 nor 3.4.1. A field's path may be typed in any order.
  // A plural finds its singular too.
  function patterns(typed) {
    return typed.split(/\s+/).flatMap(function (word) { return /^\d/.test(word) ? word.replace(/\.x?$/, '') : word.split('.'); }).filter(Boolean).map(function (word) {
      var literal = word.replace(/(?<=[a-z]{4})s$/i, '').replace(/[^\w]/g, '\\$&');
      return new RegExp(/^\d/.test(word) ? '(^|[^\\d.])' + literal + '(?!\\d)' : literal, 'i');
    });
  }

  function find() {
    var words = patterns(search.value);
    function hasAllWords(text) { return words.every(function (word) { return word.test(text); }); }
    var found = all(section, 'figure, .attention, .news').filter(function (part) { return !words.length || hasAllWords(searchText(part)); });
    all(section, 'figure, .attention, .news, details.topic').forEach(function (part) {
      part.hidden = !found.some(function (figure) { return part.contains(figure); });
    });
    openedBySearch.forEach(function (topic) { topic.open = false; });
    openedBySearch = words.length ? found.flatMap(reveal) : [];
    all(section, '.exposure details:not([open])').forEach(function (list) {
      list.open = words.length > 0 && hasAllWords(spacedText(list));
      if (list.open) { openedBySearch.push(list); }
    });
    section.classList.toggle('searching', words.length > 0);
    document.getElementById('found').textContent = words.length ? (found.length || 'Nothing') + ' found in ' + product.name + (found.length ? '' : '. ' + whyNothing()) : '';
  }

  function whyNothing() {
    var typed = search.value.toLowerCase().split(/\s+/);
    if (typed.some(Charts.isAdvisory)) {
      // An advisory that is not found may be of something that was not checked.
      return section.querySelector('[data-checked]')?.textContent ?? 'It was not checked for advisories.';
    }
    return typed.some(Charts.isVersion) ? 'A rare version or value may be part of "other".' : 'The search knows only the titles, values and ids on this page.';
  }

  function address(id, name, words) {
    var choices = [['days', period.value], ['find', words]].filter(function (choice) { return choice[1]; });
    return '#' + id + (name ? '/' + encodeURI(name) : '') + (choices.length ? '?' + new URLSearchParams(choices) : '');
  }

  // Each link keeps the period, and one to another product also the search.
  function updateLinks() {
    all(document, 'main a[href^="#"]:not([download])').forEach(function (link) {
      var path = decodeURI(link.hash.slice(1).split('?')[0]).split('/');
      link.setAttribute('href', address(path[0], path.slice(1).join('/')));
    });
    all(document, 'nav a').forEach(function (link) {
      if (link.dataset.view !== 'services') { link.hash = address(link.dataset.view, '', search.value); }
      link.setAttribute('aria-current', String(views.some(function (view) { return !view.hidden && nameOf(view) === link.dataset.view; })));
    });
  }

  function choose() {
    history.replaceState(null, '', address(section.id, search.value ? '' : linked, search.value));
    if (search.value || section.classList.contains('searching')) { find(); }
    updateLinks();
    drawOpen();
  }

  // Some programs write the slash as %2F when they pass a link on. Unlike decodeURI, this never throws.
  function show() {
    var parts = location.hash.slice(1).split('?');
    var path = new URLSearchParams('path=' + parts[0]).get('path').split('/');
    var choices = new URLSearchParams(parts[1]);
    var named = views.find(function (each) { return nameOf(each) === path[0]; });
    missing.hidden = Boolean(named) || !path[0] || path[0] === method.id;
    missing.querySelector('b').textContent = path[0];
    if (!missing.hidden) {
      path = [];
      choices.delete('find');
      scrollTo(0, 0);
    }
    var view = named || (missing.hidden && (path[1] || parts[1]) ? sections[0] : views[0]);
    section = sections.includes(view) ? view : sections[0];
    product = Charts.figures.products.find(function (each) { return each.id === section.id; });
    charts = new Map(product.charts.concat(product.trends, product.crosses).map(function (chart) { return [chart.id, chart]; }));
    linked = path[1];
    // The table of services has its own search.
    if (nameOf(view) !== 'services') {
      period.value = choices.get('days');
      period.selectedIndex = Math.max(0, period.selectedIndex);
      search.value = choices.get('find');
    }
    views.forEach(function (each) { each.hidden = each !== view; });
    all(document, 'main > .controls, #found').forEach(function (part) { part.hidden = view !== section; });
    if (linked === 'all' || path[0] === method.id) { method.open = true; }
    find();
    all(section, '[data-name]').forEach(function (figure) {
      if (figure.classList.toggle('linked', figure.dataset.name === linked) || linked === 'all') { reveal(figure); }
    });
    if (linked === 'all') { all(section, '.exposure details, details.unused').forEach(function (list) { list.open = true; }); }
    if (linked && linked !== 'all' && !section.querySelector('.linked')) {
      document.getElementById('found').textContent = 'The chart of this link is not shown. It may have too few installations.';
    }
    updateLinks();
    // On a phone, the tabs scroll sideways.
    all(document, 'nav [aria-current=true]').forEach(function (tab) { tab.parentElement.scrollLeft = tab.offsetLeft - innerWidth / 3; });
    drawOpen();
    all(section, '.linked').forEach(function (figure) {
      figure.scrollIntoView();
      figure.querySelector('a').focus({ preventScroll: true });
    });
  }

  // The first letter of a word finds nearly all charts, which take a while to draw.
  function afterAPause(action) {
    var timer;
    return function () {
      clearTimeout(timer);
      timer = setTimeout(action, 200);
    };
  }

  show();
  period.addEventListener('change', choose);
  search.addEventListener('input', afterAPause(function () {
    choose();
    if (search.value) { document.getElementById('found').scrollIntoView({ block: 'nearest' }); }
  }));
  all(document, '.scroll').forEach(function (box) { box.addEventListener('scroll', markCuts.bind(null, box)); });
  ['beforeprint', 'afterprint'].forEach(function (type) { addEventListener(type, unfoldForPaper); });
  document.addEventListener('toggle', drawOpen, true);
  addEventListener('hashchange', function () {
    show();
    // The browser would go on in the product's section, which comes after Period and Find.
    if (!linked && !controls.hidden) { controls.focus({ preventScroll: true }); }
  });
  addEventListener('resize', afterAPause(drawOpen));
})();
